import contextlib
import uuid

from ._arguments import checked_text, optional_text
from ._encoding import Json
from ._errors import JindouError, StoppedError
from ._messages import Message, address_in
from ._modes import Async, Mode, Sync, finish, method
from ._sending import Outgoing
from ._transport import Call, Nodes, Subject


class Stream[M: Mode](Subject[M]):
    """A message whose text arrives piece by piece. Use it from one thread or task at a time.

    A `with` block sends the message at its start and closes it at its end. After an exception, it
    lets the stream fail.
    """

    def __init__(self, mode: M, nodes: Nodes, start: Outgoing | Message) -> None:
        self._mode = mode
        self._nodes = nodes
        self._has_ended = False
        self._unsent: Outgoing | None = None
        # Until this time, a node can still carry out a failed attempt of an earlier event.
        self._late_until = 0.0
        self._is_stoppable = "stoppable_by" in (start.payload or {})
        self.stopped = False
        """True once a call has found that a user has stopped the stream."""
        self.id = ""
        """The id of the message, once that is sent."""
        if isinstance(start, Outgoing):
            self._unsent, self._address, self._text = start, start.address, ""
        else:
            self._address = {**address_in(start), "client_msg_no": start.idempotency_key}
            self.id, self._text = start.id, start.text
        # The text that the node has. It is not known after a failure.
        self._sent: str | None = self._text

    @method
    async def write(self, piece: str) -> None:
        """Appends a piece. If the call fails, the next one still delivers the piece.

        After a stop, it raises `StoppedError`. An empty piece only checks for that.
        """
        await self._show(self._text + checked_text("a piece", piece))

    @method
    async def replace(self, text: str) -> None:
        """Replaces the whole text. If the new one only continues it, the node gets the rest."""
        await self._show(checked_text("text", text))

    @method
    async def close(self, text: str | None = None) -> None:
        """Ends the stream. `text` replaces what was written. After a stop, it changes nothing."""
        await self._end("close", text)

    @method
    async def fail(self, text: str | None = None) -> None:
        """Ends the stream, and lets clients show that it has failed."""
        await self._end("error", text)

    def __enter__(self: Stream[Sync]) -> Stream[Sync]:
        if not isinstance(self._mode, Sync):
            raise TypeError("a stream of AsyncJindou needs `async with`")
        finish(self._open())
        return self

    def __exit__(self, kind: object, *_: object) -> None:
        finish(self._leave(kind))

    async def __aenter__(self: Stream[Async]) -> Stream[Async]:
        await self._open()
        return self

    async def __aexit__(self, kind: object, *_: object) -> None:
        await self._leave(kind)

    async def _leave(self, error_kind: object) -> None:
        if self._has_ended:
            return
        if error_kind is None:
            await self._end("close", None)
            return
        # The exception of the block matters more.
        with contextlib.suppress(JindouError):
            await self._end("error", None)

    async def _open(self) -> None:
        if self._unsent:
            self.id = await self._unsent.send(self._nodes)
            self._unsent = None

    async def _show(self, text: str) -> None:
        if self._has_ended and not self.stopped:
            raise ValueError("the stream has ended")
        self._text = text
        await self._open()
        await (self._look_for_stop() if text == self._sent else self._flush(text))
        if self.stopped:
            raise StoppedError("a user has stopped the stream", "final", "stream_stopped")

    async def _look_for_stop(self) -> None:
        if not self._is_stoppable or self.stopped:
            return
        async with Call(self._nodes, "streams") as call:
            found = await call.read("/message/eventsync", {**self._address, "event_key": "main"})
        self.stopped = any(x["event_type"] == "stream.cancel" for x in found["data"]["events"])

    async def _flush(self, text: str) -> None:
        sent, self._sent = self._sent, None
        if sent is not None and text.startswith(sent):
            offset = len(sent.encode(errors="replace"))
            await self._post("delta", {"kind": "text", "delta": text[len(sent):]}, offset)
        else:
            await self._post("snapshot", {"kind": "text", "text": text})
        self._sent = text

    async def _end(self, kind: str, last: str | None) -> None:
        optional_text("text", last)
        await self._open()
        self._has_ended = True
        text = self._text if last is None else last
        snapshot = {"snapshot": {"kind": "text", "text": text}}
        await self._post(kind, {} if text == self._sent else snapshot)

    async def _post(self, kind: str, payload: Json, offset: int | None = None) -> None:
        if self.stopped:
            return
        # A late delta changes nothing while the text only grows, and no event changes an ended
        # stream. So only a snapshot must wait for the failed attempts before it, and for its own.
        can_undo = kind == "snapshot"
        if can_undo:
            await self._nodes.sleep_until(self._late_until)
        body = {**self._address, "event_id": str(uuid.uuid4()), "event_type": f"stream.{kind}",
                "payload": payload, "offset": offset}
        async with Call(self._nodes, "streams") as call:
            try:
                done = await call.request("repeatable" if can_undo else "harmless",
                                          "/message/event", body)
            finally:
                self._late_until = max(self._late_until, call.late_until)
        # The manager can stop any stream. Only a delta distinguishes that from "stream.cancel".
        if self._is_stoppable or kind == "delta":
            self.stopped = done["data"]["stream_status"] == "cancelled"
