"""Reads the replies to a message: its thread, and the presses of its buttons."""
import re
from collections.abc import AsyncIterator
from dataclasses import dataclass

from ._channels import GROUP
from ._encoding import Json
from ._errors import JindouError
from ._messages import PAGE_SIZE, Message, check_message, message_of
from ._payloads import BUTTON_ID_BYTES_MAX
from ._stored import Stored, is_message_id
from ._transport import Call, Nodes


@dataclass(frozen=True)
class PressedButton:
    id: str
    label: str


@dataclass(frozen=True)
class Choice:
    """A user has pressed a button, and no edit of the card has ended that press."""

    card: Message
    """The card as it is stored, so you can trust its payload."""
    button: PressedButton
    uid: str
    first: bool
    """True if this is the first answer of anybody to the card."""
    first_of_user: bool
    """True if this is the first answer of this user to the card."""
    text_changed: bool = False
    """True if the user may have seen another text than the card has now."""


def _digits_of(value: object) -> str:
    """Reads an id as the node does, so that no press is the first there and invalid here."""
    return str(value).lstrip("0") if isinstance(value, int | str) else ""


def _request_for(message: Message, payload: Json) -> Json | None:
    """Returns what a message claims, unless the node cannot have stored it as a press."""
    choice, reply, raw = payload.get("choice"), payload.get("reply"), message.raw
    if not isinstance(choice, str) or not isinstance(reply, dict):
        return None
    # Commands have their own sequence numbers, so one could have that of a press.
    if raw["header"].get("sync_once"):
        return None
    choice = re.sub("[\ud800-\udfff]", "\ufffd", choice)
    card_id = _digits_of(reply.get("message_id"))
    if not 0 < len(choice.encode()) <= BUTTON_ID_BYTES_MAX or not is_message_id(card_id):
        return None
    return {**({} if raw["channel_type"] == GROUP else {"login_uid": message.sender}),
            "channel_id": raw["channel_id"], "channel_type": raw["channel_type"],
            "message_id": card_id, "choice": choice, "uid": message.sender,
            "press_seq": message.seq, "peer_channel_id": 0}


async def _check_press(nodes: Nodes, request: Json) -> Json:
    try:
        found: Json = await nodes.read("/message/choice", request)
    except JindouError as error:
        # A user can name a chat that cannot exist. An error for that would block the webhook.
        if error.code not in ("invalid_request", "channel_not_accessible"):
            raise
        return {}
    return found


async def choice_of(nodes: Nodes, message: Message) -> Choice | None:
    check_message(message)
    payload, uid = message.payload, message.sender
    if not payload or not uid or not (request := _request_for(message, payload)):
        return None
    found = await _check_press(nodes, request)
    if "card" not in found:
        return None
    return Choice(
        card=message_of(found["card"]), uid=uid,
        button=PressedButton(found["button"]["id"], found["button"]["label"]),
        first=bool(found["first"]), first_of_user=bool(found["first_of_user"]),
        text_changed=bool(found["text_changed"]))


async def thread_of(nodes: Nodes, member: Stored) -> AsyncIterator[Message]:
    async with Call(nodes) as call:
        seq = (await member.message(call)).seq
    body = {**member.chat, "message_seq": seq, "limit": PAGE_SIZE, "peer_channel_id": 0}
    page = await nodes.read("/message/thread", body)
    if "root" in page and not page["root"].get("is_deleted"):
        yield message_of(page["root"])
    while True:
        for row in page["messages"]:
            yield message_of(row)
        if not page["more"]:
            return
        body.update(message_seq=page["root_seq"], after_seq=page["next_after_seq"])
        page = await nodes.read("/message/thread", body)
