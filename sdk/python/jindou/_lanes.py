import threading
import time
from collections import OrderedDict
from collections.abc import Awaitable, Callable
from typing import Literal, Protocol

from ._errors import JindouError

# Each has a limit of its own, so that a mass mailing delays no stream and no page view.
type LaneName = Literal["sends", "streams", "uploads", "others"]

# This many calls keep a node busy. More would only wait there, and use up their timeouts.
CALLS_MAX = 32

# A call stops waiting while it still has time for a request.
WAIT_SHARE = 0.9


class Turn(Protocol):
    """What a waiting call gets its turn through. It is a future of threads or of asyncio."""

    def done(self) -> bool: ...

    def set_result(self, result: None, /) -> None: ...


class Lane:
    """Limits how many calls run at once. The others wait in their order.

    The timeout of a waiting call begins again each time that another call completes. So a long
    queue fails no call while the node works, and all calls fail in time when it does not.
    """

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._waiting: OrderedDict[Turn, None] = OrderedDict()
        self._free = CALLS_MAX
        self._progress_at = 0.0

    async def enter(self, timeout: float, turn: Turn,
                    wait: Callable[[float], Awaitable[None]]) -> float:
        """Waits for a turn, and returns the deadline of the call. `leave` must follow.

        `wait` returns when `turn` is done, or after the given seconds.
        """
        start = time.monotonic()
        with self._lock:
            if self._free > 0:
                self._free -= 1
                return start + timeout
            self._waiting[turn] = None
        try:
            while not turn.done():
                left = max(start, self._progress_at) + timeout * WAIT_SHARE - time.monotonic()
                if left <= 0:
                    raise JindouError("no response to the earlier calls", "not_done", "no_response")
                await wait(left)
        except BaseException:
            self._withdraw(turn)
            raise
        return max(start, self._progress_at) + timeout

    def leave(self, is_complete: bool) -> None:
        """`is_complete` is False after a temporary failure."""
        with self._lock:
            if is_complete:
                self._progress_at = time.monotonic()
            if self._waiting:
                self._waiting.popitem(last=False)[0].set_result(None)
            else:
                self._free += 1

    def _withdraw(self, turn: Turn) -> None:
        """A call can be cancelled just when its turn has come. It then passes the turn on."""
        with self._lock:
            if not turn.done():
                del self._waiting[turn]
                return
        self.leave(is_complete=False)
