"""Sends requests, and decides when a failed one is sent again."""
import random
import re
import time
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import Any, Literal

import httpx

from ._encoding import Json, object_in, to_json
from ._errors import JindouError, Outcome
from ._modes import Async, Mode, Part, Sync

# A "repeatable" write has the same effect if it arrives twice. A "single" one does not.
Kind = Literal["read", "repeatable", "single"]

PAUSE_MIN = 0.1
PAUSE_MAX = 2.0

# A request that is safe to repeat gets this part of the timeout, so a frozen node leaves time.
ATTEMPT_SHARE = 1 / 3

# After these errors, no byte has left the process.
UNSENT = (httpx.ConnectError, httpx.ConnectTimeout, httpx.PoolTimeout)


@dataclass
class Failure:
    text: str
    outcome: Outcome
    code: str | None = None
    status: int | None = None
    wait: float = 0


def _outcome_of(status: int, text: str, named: object) -> Outcome:
    """A proxy, or a node before release 0.7.0, does not name the outcome."""
    outcomes: list[Outcome] = ["final", "not_done", "unknown"]
    for outcome in outcomes:
        if named == outcome:
            return outcome
    if status == 429:
        return "not_done"
    temporary = text.startswith(("unknown", "busy", "unavailable", "lost", "stopping",
                                 "not_leader"))
    return "unknown" if status >= 500 or status == 408 or (status == 400 and temporary) else "final"


def _rejection_of(response: httpx.Response) -> Failure:
    status, body = response.status_code, object_in(response.content) or {}
    reason, wait = str(body.get("msg", "")), response.headers.get("retry-after", "")
    return Failure(f"status {status}{reason and ': '}{reason}",
                   _outcome_of(status, reason, body.get("outcome")), body.get("code"), status,
                   float(wait) if wait.isdecimal() else 0)


def _read_json(response: httpx.Response) -> Any:
    """An export has JSON lines. Any other page with status 200 is not from the manager API."""
    kind = response.headers.get("content-type", "")
    if response.is_success and kind.startswith("application/json"):
        return response.json()
    if response.is_success and kind.startswith(("application/x-ndjson", "text/plain")):
        return response.text
    return _rejection_of(response)


def _read_upload(response: httpx.Response) -> Failure | None:
    """The statuses 409 and 412 mean that an earlier attempt has stored the file."""
    is_stored = response.is_success or response.status_code in (409, 412)
    return None if is_stored else _rejection_of(response)


class Nodes:
    """The nodes of one cluster."""

    def __init__(self, mode: Sync | Async, urls: Sequence[str], token: str, timeout: float) -> None:
        if not urls or not all(re.fullmatch(r"https?://[^\s/@?#]+(/[^\s?#]*)?", x) for x in urls):
            raise ValueError("url must be like http://127.0.0.1:5001, without a user or a query")
        if not (token.isascii() and token.isprintable()):
            raise ValueError("token must be printable ASCII")
        self.mode = mode
        self.urls = [x.rstrip("/") for x in urls]
        self.timeout = timeout
        # The index of the node that gets the next request.
        self.current = 0
        # True once the cluster has said that all nodes detect a repeated send. That is for good.
        self.has_once = False
        self._token = token

    def request(self, at: int, path: str, content: bytes | None) -> httpx.Request:
        json = "application/json"
        return httpx.Request(
            "GET" if content is None else "POST", self.urls[at] + path, content=content,
            headers={"token": self._token, "accept": json, "content-type": json})

    async def attempt(self, request: httpx.Request, seconds: float,
                      read: Callable[[httpx.Response], Any]) -> Any:
        """Makes one request, and returns its value or a `Failure`."""
        try:
            return read(await self.mode.exchange(request, seconds))
        # These errors refer to the request with its token, so only their names are kept.
        except (httpx.RequestError, OSError, ValueError) as error:
            outcome: Outcome = "not_done" if isinstance(error, UNSENT) else "unknown"
            return Failure(f"no response ({type(error).__name__})", outcome, "no_response")


class Call:
    """The requests of one method call. They share a deadline."""

    def __init__(self, nodes: Nodes, timeout: float | None = None) -> None:
        self.nodes = nodes
        # True if a write of this call has succeeded.
        self.has_written = False
        self._timeout = nodes.timeout if timeout is None else timeout
        if not 0 < self._timeout < 2 ** 21:
            raise ValueError("timeout is out of range")
        self._deadline = time.monotonic() + self._timeout

    async def read(self, path: str, body: Json | None = None) -> Any:
        """Sends a GET request if there is no body."""
        return await self.request("read", path, body)

    async def write(self, path: str, body: Json) -> Any:
        return await self.request("repeatable", path, body)

    async def request(self, kind: Kind, path: str, body: object) -> Any:
        nodes, content = self.nodes, None if body is None else to_json(body)
        most = self._timeout * (1 if kind == "single" else ATTEMPT_SHARE)

        async def attempt(seconds: float) -> Any:
            at = nodes.current
            request = nodes.request(at, path, content)
            result = await nodes.attempt(request, min(seconds, most), _read_json)
            if isinstance(result, Failure) and result.outcome != "final" and nodes.current == at:
                nodes.current = (at + 1) % len(nodes.urls)
            return result

        return await self._retry(kind, path.split("?")[0], attempt)

    async def upload(self, request: httpx.Request) -> None:
        """Sends a file to a signed address. It gets no token, because it can be a bucket."""
        await self._retry("repeatable", "the upload",
                          lambda seconds: self.nodes.attempt(request, seconds, _read_upload))

    async def _retry(self, kind: Kind, what: str,
                     attempt: Callable[[float], Awaitable[Any]]) -> Any:
        count, failures, may_be_done, usual = len(self.nodes.urls), 0, False, PAUSE_MIN
        while True:
            result = await attempt(max(self._deadline - time.monotonic(), 0.001))
            if not isinstance(result, Failure):
                self.has_written |= kind != "read"
                return result
            may_be_done |= kind != "read" and result.outcome == "unknown"
            failures, pause = failures + 1, 0.0
            # Each node gets one attempt before a pause.
            if failures % count == 0:
                usual = min(usual * 2, PAUSE_MAX)
                pause = max(result.wait, usual * random.uniform(0.5, 1))
            is_late = self._deadline - time.monotonic() < pause + PAUSE_MIN
            if result.outcome == "final" or (may_be_done and kind == "single") or is_late:
                outcome = self._overall(result.outcome, may_be_done)
                raise JindouError(f"{what}: {result.text}", outcome, result.code, result.status)
            await self.nodes.mode.sleep(pause)

    def _overall(self, last: Outcome, may_be_done: bool) -> Outcome:
        if last == "final" and not may_be_done:
            return "final"
        return "unknown" if may_be_done or self.has_written else "not_done"


class Subject(Part[Mode]):
    """A part of a client that makes calls."""

    def __init__(self, mode: Mode, nodes: Nodes) -> None:
        self._mode = mode
        self._nodes = nodes
