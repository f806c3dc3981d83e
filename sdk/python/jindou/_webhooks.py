import hmac
import inspect
import re
import time
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any, Literal

from ._arguments import optional_text
from ._channels import GROUP, PERSON
from ._encoding import Json, parse_json
from ._errors import WebhookError
from ._messages import Message, message_of, payload_in, time_of
from ._modes import Mode, Part, Sync, method
from ._polls import PollResult

AGE_SECONDS_MAX = 300

# The node sends at most a few MiB.
BODY_BYTES_MAX = 16 * 2 ** 20


@dataclass(frozen=True)
class UnreadMessage:
    """Its text is shortened, and a large payload is missing."""

    id: str
    seq: int
    sender: str | None
    sender_name: str
    text: str
    payload: Json | None
    time: datetime
    plain_text: str | None = None
    """The text without the marks of Markdown."""


@dataclass(frozen=True)
class UnreadChat:
    group: str | None
    person: str | None
    """A chat has either the id of a group, or the uid of the other user."""
    name: str
    unread: int
    mentioned: bool
    messages: list[UnreadMessage]
    """The newest few messages, oldest first."""
    labels: list[str] = field(default_factory=list)
    extra: Json = field(default_factory=dict)
    """Those of a group. A large reminder can leave out an `extra` of more than 512 bytes."""
    notes_of: str | None = None
    """If the chat has the notes of a group, the id of that group."""


@dataclass(frozen=True)
class Reminder:
    """A user has messages that are still unread."""

    id: str
    """A repeated request has the same id."""
    uid: str
    name: str
    chats: list[UnreadChat]


@dataclass(frozen=True)
class FinishedStream:
    """A streamed message has ended."""

    message: Message
    """It has the whole text, but no steps."""
    status: Literal["closed", "error", "cancelled"]
    cause: Literal["back_end", "stop", "timeout"]


@dataclass(frozen=True)
class WebhookEvent:
    name: str
    """Such as "msg.notify" or "msg.unread"."""
    messages: list[Message]
    """The new messages of "msg.notify". It is empty for other events."""
    reminder: Reminder | None
    """Only "msg.unread" has it."""
    raw: Any = field(repr=False)
    """The body as the node has sent it."""
    polls: list[PollResult] | None = None
    """Only "poll.closed" has them."""
    finished: list[FinishedStream] | None = None
    """Only "msg.finished" has them."""


def _chat_of(row: Json) -> UnreadChat:
    return UnreadChat(
        group=row["channel_id"] if row["channel_type"] == GROUP else None,
        person=row["channel_id"] if row["channel_type"] == PERSON else None,
        name=row["name"], unread=row["unread"], mentioned=row["mentioned"] == 1,
        labels=row.get("labels", []), extra=row.get("extra", {}), notes_of=row.get("notes_of"),
        messages=[UnreadMessage(
            id=x["message_idstr"], seq=x["message_seq"], sender=x["from_uid"] or None,
            sender_name=x["from_name"], text=x["text"], payload=payload_in(x), time=time_of(x),
            plain_text=x.get("plain_text"),
        ) for x in row["messages"]])


def _finished_of(row: Json) -> FinishedStream:
    message = replace(message_of({**row, "setting": 0}), raw=row, text=row["text"],
                      stopped=row["status"] == "cancelled")
    return FinishedStream(message, row["status"], row["cause"])


def _event_of(name: str, raw: Any) -> WebhookEvent:
    """The signature does not cover the name, so the body must fit it."""
    if name == "msg.notify" and isinstance(raw, list) and all(
            isinstance(x, dict) and "header" in x and "device_id" not in x for x in raw):
        return WebhookEvent(name, [message_of(x) for x in raw], None, raw)
    if name == "msg.unread" and isinstance(raw, dict) and "chats" in raw:
        chats = [_chat_of(x) for x in raw["chats"]]
        return WebhookEvent(name, [], Reminder(raw["id"], raw["uid"], raw["name"], chats), raw)
    if name == "poll.closed" and isinstance(raw, list) and all(
            isinstance(x, dict) and "voters" in x for x in raw):
        return WebhookEvent(name, [], None, raw, [PollResult(
            x["counts"], x["voters"], True, x["message_idstr"],
            x["channel_id"] if x["channel_type"] == GROUP else None) for x in raw])
    if name == "msg.finished" and isinstance(raw, list) and all(
            isinstance(x, dict) and "cause" in x and "text" in x for x in raw):
        return WebhookEvent(name, [], None, raw, finished=[_finished_of(x) for x in raw])
    if name in ("msg.notify", "msg.unread", "poll.closed", "msg.finished"):
        raise WebhookError(f"the body is not that of {name}")
    return WebhookEvent(name, [], None, raw)


def _signature_in(headers: Any) -> tuple[str, str]:
    if not hasattr(headers, "items"):
        raise TypeError("headers must be a mapping")
    found = {name.lower(): value for name, value in headers.items()}
    match = re.fullmatch(r"t=([0-9]{1,12}),v1=([0-9a-f]{64})", found.get("x-jindou-signature", ""))
    if not match:
        raise WebhookError(
            "the request has no signature. A node adds one with webhook.secret-file")
    if abs(time.time() - int(match[1])) > AGE_SECONDS_MAX:
        raise WebhookError("the time of the signature is wrong: check the clocks")
    if re.fullmatch("[0-9]{1,18}", length := found.get("content-length", "")):
        if int(length) > BODY_BYTES_MAX:
            raise WebhookError("the body is too large")
    return match[1], match[2]


def _attribute(request: object, *names: str) -> Any:
    """Returns the first attribute that the request has."""
    for name in names:
        if (value := getattr(request, name, None)) is not None:
            return value
    raise TypeError("give a request, or its raw body, headers and event name")


class Webhooks[M: Mode](Part[M]):
    def __init__(self, mode: M, secrets: list[str]) -> None:
        self._mode = mode
        self._secrets = secrets

    @method
    async def parse(self, request: object, headers: object = None,
                    name: str | None = None) -> WebhookEvent:
        """Checks the signature, and returns the event. It raises `WebhookError` for a forgery.

        `request` is that of Flask or Django, and with `AsyncJindou` also that of FastAPI,
        Starlette, Quart or aiohttp. It can also be the raw body. Then give the `headers`, and the
        query parameter "event" as `name`.
        """
        if not self._secrets:
            raise TypeError("webhooks need the argument webhook_secret")
        seconds, mac = _signature_in(_attribute(request, "headers") if headers is None else headers)
        if optional_text("name", name) is None and not isinstance(request, (bytes, str)):
            name = _attribute(request, "query_params", "args", "GET", "query").get("event")
        if not name:
            raise WebhookError("the name of the event is missing")
        body = await self._body_of(request)
        if len(body) > BODY_BYTES_MAX:
            raise WebhookError("the body is too large")
        macs = [hmac.digest(x.encode(), f"{seconds}.".encode() + body, "sha256").hex()
                for x in self._secrets]
        if not any(hmac.compare_digest(x, mac) for x in macs):
            raise WebhookError("the signature is wrong")
        return _event_of(name, parse_json(body))

    async def _body_of(self, request: object) -> bytes:
        body = request
        if not isinstance(body, (bytes, str)):
            body = _attribute(request, "get_data", "body", "read")
        if inspect.iscoroutinefunction(body) and isinstance(self._mode, Sync):
            raise TypeError("this request needs AsyncJindou, or give its body, headers and name")
        if callable(body):
            body = body()
        if inspect.isawaitable(body):
            body = await body
        if not isinstance(body, (bytes, str)):
            raise TypeError("the signature needs the raw body, so do not parse it first")
        return body.encode() if isinstance(body, str) else body
