"""Gives one piece of code both a blocking and an asyncio interface.

All logic is written with `async def`, and waits only through a mode. `Async` really suspends.
`Sync` blocks instead, so a coroutine runs to its end in one step, without an event loop.
"""
import asyncio
import concurrent.futures
import contextlib
import functools
import os
import ssl
import threading
import time
from collections import defaultdict
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator
from typing import Any, Concatenate, cast, overload

import httpx

from ._lanes import Lane, LaneName
from ._timers import Timers

type Job = Callable[[], Coroutine[Any, Any, None]]
type Cancel = Callable[[], None]
type Lock = contextlib.AbstractAsyncContextManager[None]


def _client_options() -> dict[str, Any]:
    # A proxy from the environment would get the manager token. The lanes limit the connections.
    return {"trust_env": False, "verify": ssl.create_default_context(),
            "limits": httpx.Limits(max_connections=None, max_keepalive_connections=None)}


class _BlockingLock:
    def __init__(self) -> None:
        self._lock = threading.Lock()

    async def __aenter__(self) -> None:
        self._lock.acquire()

    async def __aexit__(self, *_: object) -> None:
        self._lock.release()


class Sync:
    """The mode of `Jindou`."""

    def __init__(self) -> None:
        self._clients: dict[int, httpx.Client] = {}
        self._lanes: dict[tuple[int, LaneName], Lane] = {}
        self._timers: dict[tuple[int, bool], Timers] = {}

    async def enter(self, name: LaneName, timeout: float) -> tuple[Lane, float]:
        """Waits for a turn, and returns its lane and the deadline of the call."""
        # The calls of a parent never end in a forked worker.
        lane = self._lanes.setdefault((os.getpid(), name), Lane())
        turn: concurrent.futures.Future[None] = concurrent.futures.Future()

        async def wait(seconds: float) -> None:
            concurrent.futures.wait([turn], seconds)

        return lane, await lane.enter(timeout, turn, wait)

    async def exchange(self, request: httpx.Request, seconds: float,
                       silence: float) -> httpx.Response:
        # A forked worker must not use the connections of its parent.
        pid = os.getpid()
        client = (self._clients.get(pid)
                  or self._clients.setdefault(pid, httpx.Client(**_client_options())))
        end = time.monotonic() + seconds
        request.extensions = {"timeout": httpx.Timeout(silence).as_dict()}
        response = client.send(request, stream=True)
        try:
            parts = []
            # The timeout of httpx applies to each read, and not to their sum.
            for part in response.iter_raw():
                if time.monotonic() > end:
                    raise httpx.ReadTimeout("timeout")
                parts.append(part)
        finally:
            response.close()
        return httpx.Response(response.status_code, headers=response.headers,
                              content=b"".join(parts))

    async def sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    def new_lock(self) -> Lock:
        return _BlockingLock()

    def later(self, seconds: float, job: Job, *, holds_process: bool) -> Cancel:
        """Runs a job in the background. The job must not raise an exception."""
        # A forked worker has none of the threads of its parent.
        key = os.getpid(), holds_process
        timers = self._timers.get(key) or self._timers.setdefault(key, Timers(holds_process))
        return timers.add(seconds, lambda: finish(job()))

    async def close(self) -> None:
        if client := self._clients.pop(os.getpid(), None):
            client.close()


class _LoopState:
    """Connections and futures belong to one event loop, and some frameworks run one per request."""

    def __init__(self) -> None:
        self.options = _client_options()
        self.lanes: defaultdict[LaneName, Lane] = defaultdict(Lane)
        # Each request has a client to itself. The pool of a shared one gets slow with many
        # requests, and a cancelled request can block it for good.
        self.idle: list[httpx.AsyncClient] = []
        # An event loop holds its tasks only weakly.
        self.tasks: set[asyncio.Task[None]] = set()


async def _discard(client: httpx.AsyncClient) -> None:
    with contextlib.suppress(OSError, TimeoutError):
        await asyncio.wait_for(client.aclose(), 1)


class Async:
    """The mode of `AsyncJindou`."""

    def __init__(self) -> None:
        self._states: dict[asyncio.AbstractEventLoop, _LoopState] = {}

    def _state(self) -> _LoopState:
        if (loop := asyncio.get_running_loop()) not in self._states:
            for closed in [x for x in self._states.copy() if x.is_closed()]:
                self._states.pop(closed, None)
            self._states[loop] = _LoopState()
        return self._states[loop]

    async def enter(self, name: LaneName, timeout: float) -> tuple[Lane, float]:
        """Waits for a turn, and returns its lane and the deadline of the call."""
        lane = self._state().lanes[name]
        turn: asyncio.Future[None] = asyncio.get_running_loop().create_future()

        async def wait(seconds: float) -> None:
            await asyncio.wait([turn], timeout=seconds)

        return lane, await lane.enter(timeout, turn, wait)

    async def exchange(self, request: httpx.Request, seconds: float,
                       silence: float) -> httpx.Response:
        state = self._state()
        client = state.idle.pop() if state.idle else httpx.AsyncClient(**state.options)
        # This ends a wait for a connection first, after which it is certain that nothing was sent.
        # The other limits end a silence, and a request that has missed its cancellation.
        request.extensions = {"timeout": httpx.Timeout(silence, connect=silence * 0.9).as_dict()}
        try:
            response = await asyncio.wait_for(client.send(request), seconds)
        except BaseException as error:
            await _discard(client)
            if isinstance(error, TimeoutError):
                raise httpx.ReadTimeout("timeout") from None
            raise
        state.idle.append(client)
        return response

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    def new_lock(self) -> Lock:
        return asyncio.Lock()

    def later(self, seconds: float, job: Job, *, holds_process: bool) -> Cancel:
        """Runs a job in the background, unless the event loop ends first."""
        def start() -> None:
            tasks = self._state().tasks
            tasks.add(task := asyncio.create_task(job()))
            task.add_done_callback(tasks.discard)

        return asyncio.get_running_loop().call_later(seconds, start).cancel

    async def close(self) -> None:
        idle = self._state().idle
        while idle:
            await idle.pop().aclose()


type Mode = Sync | Async


class Part[M: Mode]:
    """An object whose methods block or are coroutines, as its mode says."""

    _mode: M


def finish[T](steps: Coroutine[Any, Any, T]) -> T:
    """Runs a coroutine that waits only through `Sync`."""
    try:
        steps.send(None)
    except StopIteration as end:
        return cast(T, end.value)
    raise RuntimeError("a blocking call has tried to suspend")


def _finish_each(items: Any) -> Iterator[Any]:
    while True:
        try:
            item = finish(items.asend(None))
        except StopAsyncIteration:
            return
        yield item


def _bind(function: Any, part: Part[Any] | None, adapt: Callable[[Any], object]) -> Any:
    if part is None:
        return function
    bound = function.__get__(part)
    if isinstance(part._mode, Async):
        return bound

    @functools.wraps(bound)
    def blocking(*args: object, **kwargs: object) -> object:
        return adapt(bound(*args, **kwargs))

    return blocking


class method[**P, T]:
    """Makes an `async def` a plain method in the mode `Sync`."""

    def __init__(self, function: Callable[Concatenate[Any, P], Coroutine[Any, Any, T]]) -> None:
        self._function = function

    @overload
    def __get__(self, part: Part[Sync], owner: object) -> Callable[P, T]: ...

    @overload
    def __get__(self, part: Part[Async], owner: object) -> Callable[P, Coroutine[Any, Any, T]]: ...

    def __get__(self, part: Any, owner: object = None) -> Any:
        return _bind(self._function, part, finish)


class iterator[**P, T]:
    """Makes an asynchronous generator a plain one in the mode `Sync`."""

    def __init__(self, function: Callable[Concatenate[Any, P], AsyncIterator[T]]) -> None:
        self._function = function

    @overload
    def __get__(self, part: Part[Sync], owner: object) -> Callable[P, Iterator[T]]: ...

    @overload
    def __get__(self, part: Part[Async], owner: object) -> Callable[P, AsyncIterator[T]]: ...

    def __get__(self, part: Any, owner: object = None) -> Any:
        return _bind(self._function, part, _finish_each)
