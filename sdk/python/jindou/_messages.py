import base64
from dataclasses import dataclass, field
from datetime import UTC, datetime

from ._channels import GROUP, PERSON, SYSTEM_UID, address_of
from ._encoding import Json, object_in
from ._polls import PollTotals, totals_of
from ._steps import Step, steps_of

PAGE_SIZE = 100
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
    stopped: bool = False
    """True for a streamed message that has ended with the status "cancelled"."""
    thread_root: int | None = None
    """For a reply, the `seq` of the root of its thread. A webhook does not have it."""
    reply_count: int = 0
    """For the root of a thread, the number of its replies."""
    notes_of: str | None = None
    """For a note, the id of the group that it is about. Do not pass it on to a customer."""
    press_verdict: str | None = None
    """For a press, the verdict from that time: "first", "late", or why it was invalid.

    An edit can have ended the press since, so call `choice` before you act.
    """
    poll: PollTotals | None = None
    """The totals, if the message is a poll. A webhook does not have them."""
    steps: list[Step] = field(default_factory=list)
    """The steps of a streamed message, in the order of their start. A webhook has none."""


def payload_in(row: Json) -> Json | None:
    return object_in(base64.b64decode(row.get("payload") or ""))


def time_of(row: Json) -> datetime:
    return datetime.fromtimestamp(row["timestamp"], UTC)


def message_of(row: Json) -> Message:
    payload = payload_in(row)
    content = (payload or {}).get("content")
    streamed = base64.b64decode(row.get("stream_data", "")).decode(errors="replace")
    text = streamed or (content if isinstance(content, str) else "")
    # JSON can hold half of an emoji, which could not be encoded for a mail or a database.
    text = "" if streamed == EMPTY_SNAPSHOT else text.encode(errors="replace").decode()
    streams = row.get("event_meta", {}).get("events", [])
    return Message(
        id=row["message_idstr"],
        seq=row["message_seq"],
        group=row["channel_id"] if row["channel_type"] == GROUP else None,
        to=row["channel_id"] if row["channel_type"] == PERSON else None,
        sender=row["from_uid"] or None,
        text=text,
        payload=payload,
        time=time_of(row),
        idempotency_key=row["client_msg_no"],
        streaming=bool(row["setting"] & STREAM_BIT) and not row.get("end"),
        stopped=any(x["event_key"] == "main" and x["status"] == "cancelled" for x in streams),
        thread_root=row.get("thread_root_seq"),
        reply_count=row.get("reply_count", 0),
        notes_of=row.get("notes_of"),
        press_verdict=row.get("press_verdict"),
        poll=totals_of(row["poll"]) if "poll" in row else None,
        steps=steps_of(streams, text),
        raw=row)


def check_message(message: object) -> None:
    if not isinstance(message, Message):
        raise TypeError("message must be one of the history or of a webhook")


def address_in(message: Message) -> Json:
    return address_of(message.group, message.to, message.sender or SYSTEM_UID)
