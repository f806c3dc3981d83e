import base64
import uuid
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timezone
from typing import Any

from ._arguments import checked, optional_flag, optional_object
from ._channels import GROUP, PERSON, SYSTEM_UID, address_of
from ._encoding import Json, object_in, to_json
from ._errors import JindouError
from ._lanes import LaneName
from ._transport import Call, Nodes

TEXT_TYPE = 1
STREAM_BIT = 2

# The history shows a stream that was replaced with an empty text as that event.
EMPTY_SNAPSHOT = '{"kind":"text","text":""}'


@dataclass(frozen=True)
class Message:
    id: str
    seq: int
    """Each chat numbers its messages from 1."""
    group: str | None
    to: str | None
    """A message has either a group or a receiver. In other channel types, it has neither."""
    sender: str | None
    """None for the system."""
    text: str
    """The payload's "content", or the text of a stream. It is empty if there is neither."""
    payload: Json | None
    """None if the content is not a JSON object. A user can send any fields."""
    time: datetime
    idempotency_key: str
    streaming: bool
    """True for a streamed message that has not ended."""
    raw: Json = field(repr=False)
    """The message as the node has sent it."""


def payload_in(row: Json) -> Json | None:
    return object_in(base64.b64decode(row.get("payload") or ""))


def time_of(row: Json) -> datetime:
    return datetime.fromtimestamp(row["timestamp"], timezone.utc)


def message_of(row: Json) -> Message:
    payload = payload_in(row)
    content = (payload or {}).get("content")
    streamed = base64.b64decode(row.get("stream_data", "")).decode(errors="replace")
    text = streamed or (content if isinstance(content, str) else "")
    return Message(
        id=row["message_idstr"],
        seq=row["message_seq"],
        group=row["channel_id"] if row["channel_type"] == GROUP else None,
        to=row["channel_id"] if row["channel_type"] == PERSON else None,
        sender=row["from_uid"] or None,
        # JSON can hold half of an emoji, which could not be encoded for a mail or a database.
        text="" if streamed == EMPTY_SNAPSHOT else text.encode(errors="replace").decode(),
        payload=payload,
        time=time_of(row),
        idempotency_key=row["client_msg_no"],
        streaming=bool(row["setting"] & STREAM_BIT) and not row.get("end"),
        raw=row)


def check_message(message: object) -> None:
    if not isinstance(message, Message):
        raise TypeError("message must be one of the history or of a webhook")


def address_in(message: Message) -> Json:
    return address_of(message.group, message.to, message.sender or SYSTEM_UID)


def payload_of(text: str | None, payload: Mapping[str, Any] | None) -> Json:
    """With a text, `payload` adds fields to it."""
    fields = optional_object("payload", payload)
    if isinstance(text, str):
        return {"type": TEXT_TYPE, **(fields or {}), "content": text}
    if text is not None or fields is None:
        raise TypeError("give a string as text, or a payload")
    return fields


async def _has_once(call: Call) -> bool:
    if not call.nodes.has_once:
        try:
            if (await call.read("/features", {})).get("once") == 1:
                call.nodes.has_once = True
        except JindouError as error:
            if error.status != 404:
                raise
    return call.nodes.has_once


class Outgoing:
    """A message that is ready to be sent."""

    def __init__(self, address: Json, payload: Json, key: str | None, red_dot: bool,
                 keep_unread: bool, is_stream: bool = False) -> None:
        number = str(uuid.uuid4()) if key is None else checked("idempotency_key", key)
        self.address = {**address, "client_msg_no": number}
        keeps = optional_flag("keep_unread", keep_unread) or 0
        self._needs_upgrade = key is not None or keeps
        self._lane: LaneName = "streams" if is_stream else "sends"
        self._body = {
            **self.address,
            "payload": base64.b64encode(to_json(payload)).decode(),
            "header": {"red_dot": int(optional_flag("red_dot", red_dot) != 0)},
            "is_stream": int(is_stream),
            "keep_unread": keeps,
            "once": 1,
        }

    async def send(self, nodes: Nodes) -> str:
        async with Call(nodes, self._lane) as call:
            once = await _has_once(call)
            if self._needs_upgrade and not once:
                raise JindouError("idempotency_key and keep_unread need release 0.7.0 and "
                                  "`upgrade finalize`", "final", "needs_upgrade")
            sent = await call.request("harmless" if once else "single", "/message/send", self._body)
        return str(sent["data"]["message_idstr"])
