import time
import uuid
from typing import Literal

from ._encoding import Json
from ._errors import JindouError, StoppedError
from ._steps import STEP_PREFIX, Step
from ._transport import Call, Nodes

# An event has at most 320 KiB, and a character takes up to 6 bytes in JSON.
EVENT_LENGTH_MAX = 50_000

TIMEOUT_EVENT_ID = "____timeout"

type End = Literal["close", "error"]


def fits_one_event(text: str) -> bool:
    return len(text) <= EVENT_LENGTH_MAX


def bytes_in(text: str) -> int:
    return len(text.encode(errors="replace"))


class StreamEvents:
    """Sends the events of one streamed message. Its caller makes one call at a time."""

    def __init__(self, nodes: Nodes, address: Json, text: str, is_stoppable: bool) -> None:
        self._nodes = nodes
        self._address = address
        self._is_stoppable = is_stoppable
        # Until this time, a node can still carry out a failed attempt of an earlier event.
        self._late_until = 0.0
        # What a response has shown. No event is sent after that.
        self.ending: Literal["stop", "timeout"] | None = None
        # The text that the node has. It is not known after a failure.
        self.sent: str | None = text
        # When the node has accepted the last event.
        self.sent_at = 0.0

    def check_not_ended(self) -> None:
        if self.ending == "stop":
            raise StoppedError("a user has stopped the stream", "final", "stream_stopped")
        if self.ending == "timeout":
            raise JindouError("the node has ended the stream after a long silence", "final",
                              "stream_timeout")

    def is_continued_by(self, text: str) -> bool:
        return self.sent is not None and text.startswith(self.sent)

    async def send_text(self, text: str) -> None:
        """Lets the node have this text. A long one takes several events."""
        while text != self.sent and not self.ending:
            before = self.sent if self.is_continued_by(text) else None
            start = len(before or "")
            part = text[start:start + EVENT_LENGTH_MAX]
            self.sent = None
            await (self._post("snapshot", {"kind": "text", "text": part}) if before is None
                   else self._append(before, part))
            self.sent = text[:start + len(part)]

    async def send_step(self, step: Step) -> None:
        snapshot = {"kind": "step", "title": step.title, "state": step.state}
        key = STEP_PREFIX + step.key
        if step.state == "running":
            await self._post("snapshot", snapshot, event_key=key)
        else:
            await self._post("close" if step.state == "done" else "error", {"snapshot": snapshot},
                             event_key=key)

    async def send_end(self, kind: End, text: str) -> None:
        """If the node lacks `text`, the event carries it, unless it is too long for that."""
        has_text = text != self.sent and fits_one_event(text)
        await self._post(kind, {"snapshot": {"kind": "text", "text": text}} if has_text else {})

    async def send_sign_of_life(self) -> None:
        await self._append(self.sent, "")

    async def look_for_stop(self) -> None:
        if self._is_stoppable and not self.ending:
            await self._read_end()

    async def _read_end(self) -> None:
        async with Call(self._nodes, "streams") as call:
            found = await call.read("/message/eventsync", {**self._address, "event_key": "main"})
        for last in found["data"]["events"]:
            if last["event_type"] == "stream.cancel":
                self.ending = "stop"
            elif last["event_id"] == TIMEOUT_EVENT_ID:
                self.ending = "timeout"

    async def _append(self, before: str | None, delta: str) -> None:
        await self._post("delta", {"kind": "text", "delta": delta},
                         offset=None if before is None else bytes_in(before))

    async def _post(self, kind: str, payload: Json, **more: object) -> None:
        if self.ending:
            return
        is_step = "event_key" in more
        # A late delta changes nothing while the text only grows, and no event changes an ended
        # stream. So only a snapshot of the text must wait for the failed attempts before it, and
        # for its own.
        can_undo = kind == "snapshot" and not is_step
        if can_undo:
            await self._nodes.sleep_until(self._late_until)
        body = {**self._address, "event_id": str(uuid.uuid4()), "event_type": f"stream.{kind}",
                "payload": payload, **more}
        async with Call(self._nodes, "streams") as call:
            try:
                done = await call.request("repeatable" if can_undo else "harmless",
                                          "/message/event", body)
            finally:
                self._late_until = max(self._late_until, call.late_until)
        self.sent_at = time.monotonic()
        status = done["data"]["stream_status"]
        # The manager can stop any stream. Another event of the text gets this status also after a
        # "stream.cancel".
        if status == "cancelled" and (self._is_stoppable or is_step or kind == "delta"):
            self.ending = "stop"
        elif status == "error" and kind == "delta":
            self.ending = "timeout"
        elif status == "error" and kind != "error":
            # The back end itself can have let this stream fail.
            await self._read_end()
