import contextlib
import time
import weakref
from typing import Literal

from ._arguments import checked_text, optional_text
from ._errors import JindouError
from ._messages import Message, address_in
from ._modes import Async, Cancel, Mode, Sync, finish, method
from ._sending import Outgoing
from ._steps import Steps
from ._stream_events import End, StreamEvents, bytes_in, fits_one_event
from ._transport import Nodes, Subject

# The node writes each event to disk, so the pieces of this time share one.
GATHER_SECONDS = 0.2

# By default, the node lets an answer fail after ten minutes without an event.
SIGN_OF_LIFE_SECONDS = 120.0

# The node's limit for a message.
TEXT_BYTES_MAX = 2 * 2 ** 20


def _is_final(error: Exception | None) -> bool:
    return isinstance(error, JindouError) and error.outcome == "final"


class Stream[M: Mode](Subject[M]):
    """A message whose text arrives piece by piece. Write it from one thread or task at a time.

    A `with` block sends the message at its start and closes it at its end. After an exception, it
    lets the stream fail.
    """

    def __init__(self, mode: M, nodes: Nodes, start: Outgoing | Message) -> None:
        self._mode = mode
        self._nodes = nodes
        # Who sends an event, or uses the steps, holds this lock.
        self._turn = mode.new_lock()
        self._has_ended = False
        self._is_end_stored = False
        # True while text waits to be sent in the background, at the earliest at `_next_send_at`.
        self._is_due = False
        self._next_send_at = 0.0
        self._cancel_life_timer: Cancel | None = None
        # What has failed in the background. The next call raises it.
        self._failure: Exception | None = None
        self._unsent: Outgoing | None = None
        self.id = ""
        """The id of the message, once that is sent."""
        if isinstance(start, Outgoing):
            self._unsent, address, self._text = start, start.address, ""
            self._steps = Steps([])
        else:
            address = {**address_in(start), "client_msg_no": start.idempotency_key}
            self.id, self._text, self._steps = start.id, start.text, Steps(start.steps)
        self._text_bytes = bytes_in(self._text)
        self._events = StreamEvents(nodes, address, self._text,
                                    "stoppable_by" in (start.payload or {}))
        if not self._unsent:
            # Without a running event loop, the first call starts the timer.
            with contextlib.suppress(RuntimeError):
                self._start_life_timer(SIGN_OF_LIFE_SECONDS)

    @property
    def stopped(self) -> bool:
        """True once the stream has found that a user has stopped it."""
        return self._events.ending == "stop"

    @method
    async def write(self, piece: str) -> None:
        """Appends a piece, and returns at once.

        A later call raises an error if the piece could not be sent, or `StoppedError` after a
        stop. After a failure, the next call still delivers all pieces.

        An empty piece waits until all is stored, and checks for a stop.
        """
        await self._write(checked_text("a piece", piece))

    @method
    async def replace(self, text: str) -> None:
        """Replaces the whole text, and waits until it is stored.

        If the new text only continues the old one, this is a `write` of the rest.
        """
        if checked_text("text", text).startswith(self._text):
            await self._write(text[len(self._text):])
            return
        self._check_open()
        self._set_text(text, bytes_in(text))
        async with self._turn:
            await self._store()

    @method
    async def step(self, key: str, *, title: str | None = None,
                   state: Literal["running", "done", "failed"] | None = None) -> None:
        """Begins, changes or ends the step `key`, and waits until that is stored.

        Only the first call for a step needs the `title`. The default `state` is "running". A step
        that has ended stays as it is, so use a new key for each call of a tool.
        """
        self._check_open()
        async with self._turn:
            self._steps.set(key, title, "running" if state is None else state, len(self._text))
            await self._store()

    @method
    async def close(self, text: str | None = None) -> None:
        """Ends the stream and its running steps, and waits until all is stored.

        `text` replaces what was written. After a stop, it changes nothing.
        """
        await self._end("close", text)

    @method
    async def fail(self, text: str | None = None) -> None:
        """Ends the stream, and lets clients show that it and its running steps have failed."""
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
        if not self._cancel_life_timer:
            self._start_life_timer(SIGN_OF_LIFE_SECONDS)

    def _check_open(self) -> None:
        self._events.check_not_ended()
        if self._has_ended:
            raise ValueError("the stream has ended")

    def _set_text(self, text: str, size: int) -> None:
        if size > TEXT_BYTES_MAX:
            raise JindouError("a stream has at most 2 MiB of text", "final", "stream_too_large")
        self._text, self._text_bytes = text, size

    def _report(self) -> None:
        self._events.check_not_ended()
        if failure := self._failure:
            self._failure = None
            raise failure

    async def _write(self, piece: str) -> None:
        self._check_open()
        if not piece:
            async with self._turn:
                await self._store()
                await self._events.look_for_stop()
            self._events.check_not_ended()
            return
        self._set_text(self._text + piece, self._text_bytes + bytes_in(piece))
        await self._open()
        self._report()
        if not self._is_due:
            self._is_due = True
            self._mode.later(self._next_send_at - time.monotonic(), self._send_in_background,
                             holds_process=True)
        # A loop of writes must let the sending run.
        await self._mode.sleep(0)

    async def _store(self) -> None:
        """Sends all that waits, without the pause."""
        await self._open()
        self._report()
        await self._send_all()
        self._events.check_not_ended()

    async def _send_in_background(self) -> None:
        async with self._turn:
            if not self._is_due:
                return
            self._next_send_at = time.monotonic() + GATHER_SECONDS
            try:
                await self._send_all()
            except Exception as error:
                self._failure = error

    async def _send_all(self) -> None:
        # In this order, a piece from another thread is either in `text` or due again.
        self._is_due = False
        text = self._text
        try:
            await self._send_steps(text)
            await self._events.send_text(text)
        except Exception:
            # The caller may now give this object up, and continue the message with another one.
            self._is_due = False
            raise

    async def _send_steps(self, text: str) -> None:
        for step in self._steps.unsent():
            # The node takes the length of its text as the position of a new step.
            if not self._steps.has_begun(step):
                await self._events.send_text(text[:step.position])
            try:
                await self._events.send_step(step)
            except JindouError as error:
                # A rejected step must not hold the text back for ever.
                if _is_final(error):
                    self._steps.mark_sent(step)
                raise
            self._steps.mark_sent(step)

    async def _end(self, kind: End, last: str | None) -> None:
        optional_text("text", last)
        await self._open()
        async with self._turn:
            if self._is_end_stored:
                return
            if last is not None and last != self._text:
                self._set_text(last, bytes_in(last))
                self._events.sent = None
            self._has_ended, self._is_due = True, False
            if self._cancel_life_timer:
                self._cancel_life_timer()
            self._steps.end_all("done" if kind == "close" else "failed")
            rejection = await self._send_end(kind, self._text)
            self._is_end_stored = True
        if kind == "error" or self.stopped:
            return
        self._events.check_not_ended()
        if rejection:
            raise rejection

    async def _send_end(self, kind: End, text: str) -> Exception | None:
        """Returns a final error of an earlier event. The end makes up only for a temporary one."""
        failure, self._failure = self._failure, None
        try:
            await self._send_steps(text)
            # Some clients only follow the deltas. But a snapshot can travel with the end.
            if self._events.is_continued_by(text) or not fits_one_event(text):
                await self._events.send_text(text)
        except JindouError as error:
            if not _is_final(error) or (kind == "close" and not fits_one_event(text)):
                raise
            failure = error
        await self._events.send_end(kind, text)
        return failure if _is_final(failure) else None

    def _start_life_timer(self, seconds: float) -> None:
        # The timer must not hold the stream, so that an answer dies if its writer has dropped it.
        weak = weakref.ref(self)

        async def show_life() -> None:
            if stream := weak():
                await stream._show_life()

        self._cancel_life_timer = self._mode.later(seconds, show_life, holds_process=False)

    async def _show_life(self) -> None:
        async with self._turn:
            if self._has_ended or self._events.ending:
                return
            if (left := self._events.sent_at + SIGN_OF_LIFE_SECONDS - time.monotonic()) > 0:
                self._start_life_timer(left)
                return
            try:
                await self._events.send_sign_of_life()
            except Exception as error:
                if _is_final(error):
                    self._failure, self._cancel_life_timer = error, None
                    return
            self._start_life_timer(SIGN_OF_LIFE_SECONDS)
