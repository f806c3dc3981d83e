"""Sends requests, and decides when a failed one is sent again."""
import math
import random
import re
import time
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import Any, Literal, Self

import httpx

from ._arguments import number_or
from ._encoding import Json, object_in, parse_json, to_json
from ._errors import JindouError, Outcome
from ._lanes import LaneName
from ._late_writes import late_seconds_of
from ._modes import Mode, Part

# A "repeatable" write has the same effect if it arrives twice, but a late copy can undo a later
# write. A "harmless" one can also arrive late. A "single" one must not arrive twice.
type Kind = Literal["read", "harmless", "repeatable", "single"]

PAUSE_MIN = 0.1
PAUSE_MAX = 2.0

# A request that is safe to repeat ends after a silence of this part of the timeout, so a frozen
# node leaves time for another one.
SILENCE_SHARE = 1 / 3

# After these errors, no byte has left the process.
UNSENT = (httpx.ConnectError, httpx.ConnectTimeout, httpx.PoolTimeout)


@dataclass
class Failure:
    text: str
    outcome: Outcome
    code: str | None = None
    status: int | None = None
    wait: float = 0


def _outcome_of(status: int, named: object) -> Outcome:
    """A proxy does not name the outcome."""
    outcomes: list[Outcome] = ["final", "not_done", "unknown"]
    for outcome in outcomes:
        if named == outcome:
            return outcome
    if status == 429:
        return "not_done"
    return "unknown" if status >= 500 or status == 408 else "final"


def _rejection_of(response: httpx.Response) -> Failure:
    status, body = response.status_code, object_in(response.content) or {}
    reason, wait = str(body.get("msg", "")), response.headers.get("retry-after", "")
    return Failure(f"status {status}{reason and ': '}{reason}",
                   _outcome_of(status, body.get("outcome")), body.get("code"), status,
                   float(wait) if wait.isdecimal() else 0)


def _read_json(response: httpx.Response) -> Any:
    """An export has JSON lines. Any other page with status 200 is not from the manager API."""
    kind = response.headers.get("content-type", "")
    if response.is_success and kind.startswith("application/json"):
        return parse_json(response.content)
    if response.is_success and kind.startswith(("application/x-ndjson", "text/plain")):
        return response.text
    return _rejection_of(response)


def _read_upload(response: httpx.Response) -> Failure | None:
    """The statuses 409 and 412 mean that an earlier attempt has stored the file."""
    is_stored = response.is_success or response.status_code in (409, 412)
    return None if is_stored else _rejection_of(response)


def timeout_or(default: float, value: object) -> float:
    seconds = number_or(default, "timeout", value)
    if not 0 < seconds < 2 ** 21:
        raise ValueError("timeout is out of range")
    return seconds


class Nodes:
    """The nodes of one cluster."""

    def __init__(self, mode: Mode, urls: Sequence[str], token: str, timeout: float) -> None:
        if not urls or not all(re.fullmatch(r"https?://[^\s/@?#]+(/[^\s?#]*)?", x) for x in urls):
            raise ValueError("url must be like http://127.0.0.1:5001, without a user or a query")
        if not (token.isascii() and token.isprintable()):
            raise ValueError("token must be printable ASCII")
        self.mode = mode
        self.urls = [x.rstrip("/") for x in urls]
        self.timeout = timeout
        # The index of the node that gets the next request.
        self.current = 0
        # The features that the cluster has reported so far.
        self.features: set[str] = set()
        self._token = token

    async def read(self, path: str, body: Json | None = None) -> Any:
        async with Call(self) as call:
            return await call.read(path, body)

    async def write(self, path: str, body: Json) -> Any:
        async with Call(self) as call:
            return await call.write(path, body)

    async def sleep_until(self, end: float) -> None:
        while (left := end - time.monotonic()) > 0:
            await self.mode.sleep(left)

    def request(self, at: int, path: str, content: bytes | None) -> httpx.Request:
        json = "application/json"
        return httpx.Request(
            "GET" if content is None else "POST", self.urls[at] + path, content=content,
            headers={"token": self._token, "accept": json, "content-type": json})

    async def attempt(self, request: httpx.Request, seconds: float,
                      read: Callable[[httpx.Response], Any], silence: float = math.inf) -> Any:
        """Makes one request, which ends after `seconds` or after `silence` seconds without a byte.

        Returns its value or a `Failure`.
        """
        try:
            return read(await self.mode.exchange(request, seconds, min(seconds, silence)))
        # These errors refer to the request with its token, so only their names are kept.
        except (httpx.RequestError, OSError, ValueError) as error:
            outcome: Outcome = "not_done" if isinstance(error, UNSENT) else "unknown"
            return Failure(f"no response ({type(error).__name__})", outcome, "no_response")


class Call:
    """The requests of one method call. They share a deadline.

    `async with` waits for the turn of the call, and ends only when none of its failed attempts can
    undo a later call. Its block must not begin another call.
    """

    def __init__(self, nodes: Nodes, lane: LaneName = "others",
                 timeout: float | None = None) -> None:
        self.nodes = nodes
        # True if a write of this call has succeeded.
        self.has_written = False
        # Until this time, a node can still carry out an attempt that has failed.
        self.late_until = 0.0
        # The content epoch of the last response that had one. An edit must repeat it.
        self.content_epoch = "0"
        self._can_undo = False
        self._lane_name: LaneName = lane
        self._timeout = timeout_or(nodes.timeout, timeout)

    async def __aenter__(self) -> Self:
        self._lane, self._deadline = await self.nodes.mode.enter(self._lane_name, self._timeout)
        return self

    async def __aexit__(self, _: object, error: BaseException | None, __: object) -> None:
        self._lane.leave(error.outcome == "final" if isinstance(error, JindouError)
                         else isinstance(error, Exception | None))
        if error is not None or not self._can_undo:
            return
        if self.late_until > max(self._deadline, time.monotonic()):
            raise JindouError("a retry has succeeded, but an earlier attempt can still undo a "
                              "later call. The timeout is too short to wait", "unknown",
                              "no_response")
        await self.nodes.sleep_until(self.late_until)

    async def read(self, path: str, body: Json | None = None) -> Any:
        """Sends a GET request if there is no body."""
        return await self.request("read", path, body)

    async def write(self, path: str, body: Json) -> Any:
        return await self.request("repeatable", path, body)

    async def request(self, kind: Kind, path: str, body: object, span: float | None = None) -> Any:
        """An attempt can be silent for a part of `span`, which is the timeout by default."""
        nodes, content = self.nodes, None if body is None else to_json(body)
        silence = (span or self._timeout) * (1 if kind == "single" else SILENCE_SHARE)

        def read(response: httpx.Response) -> Any:
            self.content_epoch = response.headers.get("x-wk-content-epoch", self.content_epoch)
            return _read_json(response)

        async def attempt(seconds: float) -> Any:
            at = nodes.current
            request = nodes.request(at, path, content)
            result = await nodes.attempt(request, seconds, read, silence)
            if not isinstance(result, Failure):
                return result
            if result.outcome != "final" and nodes.current == at:
                nodes.current = (at + 1) % len(nodes.urls)
            if result.outcome == "unknown" and kind != "read":
                last = time.monotonic() + late_seconds_of(len(content or b""))
                self.late_until = max(self.late_until, last)
                self._can_undo |= kind != "harmless"
            return result

        return await self._retry(kind, path.split("?")[0], attempt)

    async def pause(self, rounds: int, least: float = 0) -> bool:
        """Pauses before the next round of attempts. Returns False if no time is left for that."""
        usual = min(PAUSE_MIN * 2 ** min(rounds, 10), PAUSE_MAX) if rounds else 0
        seconds = max(least, usual * random.uniform(0.5, 1))
        if self._deadline - time.monotonic() < seconds + PAUSE_MIN:
            return False
        await self.nodes.mode.sleep(seconds)
        return True

    async def upload(self, request: httpx.Request) -> None:
        """Sends a file to a signed address. It gets no token, because it can be a bucket."""
        await self._retry("harmless", "the upload",
                          lambda seconds: self.nodes.attempt(request, seconds, _read_upload))

    async def _retry(self, kind: Kind, what: str,
                     attempt: Callable[[float], Awaitable[Any]]) -> Any:
        count, failures, may_be_done = len(self.nodes.urls), 0, False
        while True:
            result = await attempt(max(self._deadline - time.monotonic(), 0.001))
            if not isinstance(result, Failure):
                self.has_written |= kind != "read"
                return result
            may_be_done |= kind != "read" and result.outcome == "unknown"
            failures += 1
            # Each node gets one attempt before a pause.
            rounds, least = (0, 0.0) if failures % count else (failures // count, result.wait)
            if (result.outcome == "final" or (may_be_done and kind == "single")
                    or not await self.pause(rounds, least)):
                outcome = self._overall(result.outcome, may_be_done or self._can_undo)
                raise JindouError(f"{what}: {result.text}", outcome, result.code, result.status)

    def _overall(self, last: Outcome, may_be_done: bool) -> Outcome:
        if last == "final" and not may_be_done:
            return "final"
        return "unknown" if may_be_done or self.has_written else "not_done"


class Subject[M: Mode](Part[M]):
    """A part of a client that makes calls."""

    def __init__(self, mode: M, nodes: Nodes) -> None:
        self._mode = mode
        self._nodes = nodes
