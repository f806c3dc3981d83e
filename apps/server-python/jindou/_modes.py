"""Gives one piece of code both a blocking and an asyncio interface.

All logic is written with `async def`, and waits only through a mode. `Async` really suspends.
`Sync` blocks instead, so a coroutine runs to its end in one step, without an event loop.
"""
from __future__ import annotations

import asyncio
import functools
import os
import ssl
import time
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator
from typing import Any, Concatenate, Generic, ParamSpec, TypeVar, cast, overload

import httpx

P = ParamSpec("P")
T = TypeVar("T")


def _client_options() -> dict[str, Any]:
    # A proxy from the environment would get the manager token.
    return {"trust_env": False, "verify": ssl.create_default_context()}


class Sync:
    """The mode of `Jindou`."""

    def __init__(self) -> None:
        self._clients: dict[int, httpx.Client] = {}

    async def exchange(self, request: httpx.Request, seconds: float) -> httpx.Response:
        # A forked worker must not use the connections of its parent.
        pid = os.getpid()
        client = (self._clients.get(pid)
                  or self._clients.setdefault(pid, httpx.Client(**_client_options())))
        end = time.monotonic() + seconds
        request.extensions = {"timeout": httpx.Timeout(seconds).as_dict()}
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

    async def close(self) -> None:
        if client := self._clients.pop(os.getpid(), None):
            client.close()


class Async:
    """The mode of `AsyncJindou`."""

    def __init__(self) -> None:
        self._clients: dict[asyncio.AbstractEventLoop, httpx.AsyncClient] = {}

    async def exchange(self, request: httpx.Request, seconds: float) -> httpx.Response:
        # A connection belongs to its event loop, and some frameworks run one for each request.
        loop = asyncio.get_running_loop()
        if not (client := self._clients.get(loop)):
            client = httpx.AsyncClient(**_client_options())
            kept = {x: y for x, y in self._clients.copy().items() if not x.is_closed()}
            self._clients = {**kept, loop: client}
        # This ends a wait for a connection first, after which it is certain that nothing was sent.
        limits = httpx.Timeout(None, connect=seconds * 0.9, pool=seconds * 0.9)
        request.extensions = {"timeout": limits.as_dict()}
        try:
            return await asyncio.wait_for(client.send(request), seconds)
        except asyncio.TimeoutError:
            raise httpx.ReadTimeout("timeout") from None

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    async def close(self) -> None:
        if client := self._clients.pop(asyncio.get_running_loop(), None):
            await client.aclose()


Mode = TypeVar("Mode", Sync, Async)


class Part(Generic[Mode]):
    """An object whose methods block or are coroutines, as its mode says."""

    _mode: Mode


def finish(steps: Coroutine[Any, Any, T]) -> T:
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


class method(Generic[P, T]):
    """Makes an `async def` a plain method in the mode `Sync`."""

    def __init__(self, function: Callable[Concatenate[Any, P], Coroutine[Any, Any, T]]) -> None:
        self._function = function

    @overload
    def __get__(self, part: Part[Sync], owner: object) -> Callable[P, T]: ...

    @overload
    def __get__(self, part: Part[Async], owner: object) -> Callable[P, Coroutine[Any, Any, T]]: ...

    def __get__(self, part: Any, owner: object = None) -> Any:
        return _bind(self._function, part, finish)


class iterator(Generic[P, T]):
    """Makes an asynchronous generator a plain one in the mode `Sync`."""

    def __init__(self, function: Callable[Concatenate[Any, P], AsyncIterator[T]]) -> None:
        self._function = function

    @overload
    def __get__(self, part: Part[Sync], owner: object) -> Callable[P, Iterator[T]]: ...

    @overload
    def __get__(self, part: Part[Async], owner: object) -> Callable[P, AsyncIterator[T]]: ...

    def __get__(self, part: Any, owner: object = None) -> Any:
        return _bind(self._function, part, _finish_each)
