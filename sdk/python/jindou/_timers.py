import heapq
import itertools
import threading
import time
from collections.abc import Callable

from ._lanes import CALLS_MAX


class Timers:
    """Runs blocking jobs at their times.

    One thread waits for all jobs, and ends when there is none. A job has a thread only while it
    runs, and at most `CALLS_MAX` run at once.
    """

    def __init__(self, holds_process: bool) -> None:
        self._is_daemon = not holds_process
        self._changed = threading.Condition()
        self._jobs: list[tuple[float, int, Callable[[], None]]] = []
        self._numbers = itertools.count()
        self._has_thread = False
        self._free = threading.Semaphore(CALLS_MAX)

    def add(self, seconds: float, job: Callable[[], None]) -> Callable[[], None]:
        """Returns a function that cancels the job, unless it has begun."""
        with self._changed:
            if not self._has_thread:
                self._start(self._serve)
                self._has_thread = True
            number = next(self._numbers)
            heapq.heappush(self._jobs, (time.monotonic() + seconds, number, job))
            self._changed.notify()
        return lambda: self._cancel(number)

    def _cancel(self, number: int) -> None:
        with self._changed:
            self._jobs = [x for x in self._jobs if x[1] != number]
            heapq.heapify(self._jobs)
            self._changed.notify()

    def _start(self, target: Callable[..., None], *args: object) -> None:
        threading.Thread(target=target, args=args, name="jindou", daemon=self._is_daemon).start()

    def _take(self) -> Callable[[], None] | None:
        with self._changed:
            while self._jobs:
                if (left := self._jobs[0][0] - time.monotonic()) <= 0:
                    return heapq.heappop(self._jobs)[2]
                self._changed.wait(left)
            self._has_thread = False
            return None

    def _serve(self) -> None:
        while job := self._take():
            self._free.acquire()
            try:
                self._start(self._run, job)
            except RuntimeError:  # The process can have no further thread.
                self._run(job)
            del job  # It can hold a stream that its writer has dropped.

    def _run(self, job: Callable[[], None]) -> None:
        try:
            job()
        finally:
            self._free.release()
