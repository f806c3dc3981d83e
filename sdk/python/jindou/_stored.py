"""Reads and changes one stored message."""
import itertools
import re
import uuid
from collections.abc import Sequence

from ._channels import SYSTEM_UID, reader_of
from ._encoding import Json
from ._errors import JindouError
from ._features import need_feature
from ._messages import STREAM_BIT, Message, message_of
from ._payloads import encode_payload, with_fields
from ._polls import PollTotals, totals_of
from ._transport import Call, Nodes


def is_message_id(value: object) -> bool:
    return (isinstance(value, str) and re.fullmatch("[1-9][0-9]{0,18}", value) is not None
            and int(value) < 2 ** 63)


def users_of(to: str | None, sender: str | None) -> list[str] | None:
    return None if to is None else [sender or SYSTEM_UID, to]


class Stored:
    """A message in its chat. An id needs that chat, and a `Message` names it itself."""

    def __init__(self, message: Message | str, group: str | None = None,
                 between: Sequence[str] | None = None) -> None:
        self._given = given = message if isinstance(message, Message) else None
        self.id = message.id if isinstance(message, Message) else message
        if not is_message_id(self.id):
            raise TypeError("give a message of the history or of a webhook, or its id as a string")
        users = users_of(given.to, given.sender) if given else None
        if given and group is None and between is None:
            group, between = given.group, users
        self.chat = reader_of(group, between)
        # The quote in a reply would show the message to the members of the other chat.
        if given and (group != given.group or set(between or ()) != set(users or ())):
            raise ValueError("the message belongs to another chat")

    async def message(self, call: Call) -> Message:
        """Reads the message if only its id was given. It can be a recalled one."""
        return self._given or await self._read(call, may_be_recalled=True)

    async def edit(self, nodes: Nodes, payload: Json | None, fields: Json,
                   keep_presses: int | None) -> None:
        if payload is None and not fields and keep_presses != 0:
            raise TypeError("give text, payload, buttons or title")
        async with Call(nodes) as call:
            if fields.get("buttons"):
                await need_feature(call, "cards")
            for rounds in itertools.count():
                try:
                    return await self._try_edit(call, payload, fields, keep_presses)
                except JindouError as error:
                    if error.code not in ("version_conflict", "content_epoch_conflict"):
                        raise
                    if not await call.pause(rounds):
                        error.outcome = "not_done"
                        raise

    async def recall(self, nodes: Nodes) -> None:
        async with Call(nodes) as call:
            body = {**self.chat, "message_ids": [self.id]}
            await call.request("harmless", "/message/delete", body)

    async def pin(self, nodes: Nodes, is_pinned: bool) -> None:
        try:
            await nodes.write("/message/pin",
                              {**self.chat, "message_id": self.id, "pinned": int(is_pinned)})
        except JindouError as error:
            # A pin is removed with its message.
            if is_pinned or error.code != "message_not_found":
                raise

    async def poll(self, nodes: Nodes) -> PollTotals | None:
        async with Call(nodes) as call:
            return (await self._read(call)).poll

    async def close_poll(self, nodes: Nodes) -> PollTotals:
        async with Call(nodes) as call:
            body = {**self.chat, "message_id": self.id}
            return totals_of((await call.request("harmless", "/poll/close", body))["poll"])

    async def _read(self, call: Call, may_be_recalled: bool = False) -> Message:
        page = await call.read("/messages", {
            **self.chat, "message_ids": [self.id], "include_deleted": int(may_be_recalled),
            "peer_channel_id": 0, "reactions_max": 0})
        if not page["messages"]:
            raise JindouError("the chat has no such message", "final", "message_not_found", 404)
        return message_of(page["messages"][0])

    async def _try_edit(self, call: Call, payload: Json | None, fields: Json,
                        keep_presses: int | None) -> None:
        old = await self._read(call)
        if old.raw["setting"] & STREAM_BIT:
            raise JindouError("a stream cannot be edited", "final", "message_not_updatable", 422)
        new = old.raw["payload"]
        if payload is not None or fields:
            kept = {} if "type" in (payload or {}) else old.payload or {}
            new = encode_payload(with_fields({**kept, **(payload or {})}, fields))
        if new == old.raw["payload"] and keep_presses != 0:
            return
        # A late copy of this request is a known repetition, or has an outdated version.
        await call.request("harmless", "/message/update", {
            **self.chat, "message_id": self.id, "payload": new, "request_id": str(uuid.uuid4()),
            "expected_version": old.raw.get("version", "0"),
            "expected_content_epoch": call.content_epoch,
            **({} if keep_presses is None else {"keep_presses": keep_presses})})
