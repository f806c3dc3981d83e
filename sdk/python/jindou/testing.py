"""Starts a throw-away node for the tests of a product. `jindou.pytest_plugin` has a fixture."""
import contextlib
import os
import subprocess
import sys
import threading
import time
from collections import deque
from collections.abc import Sequence
from queue import Empty, Queue
from typing import IO, Self

from ._arguments import checked, optional_flag
from ._client import AsyncJindou, Jindou
from ._encoding import Json, object_in
from ._transport import timeout_or

__all__ = ["ThrowAwayNode", "start_node"]

TIMEOUT = 60
SETTLE_SECONDS_MAX = 30
LOG_LINES_MAX = 20


class _Process:
    """Threads read both pipes, so that the node never waits for a reader."""

    def __init__(self, command: list[str], timeout: float) -> None:
        self.timeout = timeout
        self._log: deque[str] = deque(maxlen=LOG_LINES_MAX)
        self._first_line: Queue[bytes] = Queue()
        try:
            self._child = subprocess.Popen(command, stdin=subprocess.DEVNULL,
                                           stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        except OSError as error:
            raise RuntimeError(
                f"cannot run {command[0]}: {error.strerror}. Give the path of jindou-node as "
                "`program` or in the variable JINDOU_NODE, or add its folder to PATH") from None
        self._readers = [
            threading.Thread(target=self._read_output, args=[self._child.stdout], daemon=True),
            threading.Thread(target=self._read_log, args=[self._child.stderr], daemon=True)]
        for reader in self._readers:
            reader.start()

    def wait_until_ready(self) -> Json:
        """Returns the addresses and the secrets. After a failure, the process has ended."""
        facts, reason = None, f"it was not ready after {self.timeout:g} seconds"
        try:
            with contextlib.suppress(Empty):
                line = self._first_line.get(timeout=self.timeout)
                facts, reason = object_in(line), "it has printed no addresses"
        finally:
            if not facts:
                self.stop()
        if not facts:
            raise RuntimeError(f"the throw-away node did not start: {reason}\n{''.join(self._log)}")
        return facts

    def stop(self) -> None:
        self._child.terminate()
        with contextlib.suppress(subprocess.TimeoutExpired):
            self._child.wait(self.timeout)
        self._child.kill()
        self._child.wait()
        # After a kill, the pipes stay open until the directory is removed.
        for reader in self._readers:
            reader.join(self.timeout)

    def _read_output(self, pipe: IO[bytes]) -> None:
        with pipe:
            self._first_line.put(pipe.readline())
            pipe.read()

    def _read_log(self, pipe: IO[bytes]) -> None:
        with pipe:
            for line in pipe:
                self._log.append(text := line.decode(errors="replace"))
                # A test runner can close the stream while it replaces it.
                with contextlib.suppress(OSError, ValueError):
                    sys.stderr.write(text)


def _advice_for(causes: list[str]) -> str:
    """Says what the caller can do about the work that is left."""
    if any(x.startswith(("webhooks: ", "reminders: a retry ")) for x in causes):
        return " Does your back end respond with status 200?"
    if "reminders: the time of a reminder" in causes:
        return " Is webhook.unread-delay shorter than the timeout?"
    return ""


class ThrowAwayNode:
    """A running node of `start_node`. A `with` block stops it."""

    def __init__(self, process: _Process) -> None:
        facts = process.wait_until_ready()
        self._process = process
        self.public_url: str = facts["public_url"]
        """The `server` of the element and of the JavaScript client."""
        self.manager_url: str = facts["manager_url"]
        self.monitor_url: str = facts["monitor_url"]
        self.tcp_addr: str = facts["tcp_addr"]
        self.ws_url: str = facts["ws_url"]
        self.data_dir: str = facts["data_dir"]
        self.manager_token: str = facts["manager_token"]
        self.jwt_secret: str = facts["jwt_secret"]
        self.webhook_secret: str = facts["webhook_secret"]
        self.chat = Jindou(self.manager_url, token=self.manager_token, jwt_secret=self.jwt_secret,
                           webhook_secret=self.webhook_secret)
        self.async_chat = AsyncJindou(
            self.manager_url, token=self.manager_token, jwt_secret=self.jwt_secret,
            webhook_secret=self.webhook_secret)

    def wait_for_webhooks(self, *, reminders: bool = False) -> None:
        """Returns when your back end has accepted the webhooks of all that has happened so far.

        With `reminders`, it also waits for `webhook.unread-delay`, so make that short. It blocks,
        so use `asyncio.to_thread` in the event loop that serves the webhook.
        """
        flag = optional_flag("reminders", reminders) or 0
        end = time.monotonic() + self._process.timeout
        while True:
            seconds = min(max(end - time.monotonic(), 0), SETTLE_SECONDS_MAX)
            body = {"reminders": flag, "timeout_ms": int(1000 * seconds) + 1}
            left = self.chat.call("/settle", body, timeout=TIMEOUT)["waits_for"]
            if not (causes := [f"{x['part']}: {x['work']}" for x in left]):
                return
            if time.monotonic() >= end:
                raise TimeoutError("the node still has webhooks to send."
                                   f"{_advice_for(causes)} {'. '.join(causes)}")

    def stop(self) -> None:
        """Ends the node, which removes its directory. The end of your process does that too."""
        self.chat.close()
        self._process.stop()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()


def start_node(*, flags: Sequence[str] = (), program: str | os.PathLike[str] | None = None,
               timeout: float = TIMEOUT) -> ThrowAwayNode:
    """Starts an empty node on free ports, and returns when it is ready. Its log goes to stderr.

    `flags` are further options, such as "--client-api.closed-on=true". `program` is the path of
    jindou-node. The default is the variable JINDOU_NODE, and then PATH. `timeout` is how many
    seconds the start, the stop and each wait can take.
    """
    if isinstance(flags, str):
        raise TypeError("flags must be a list of strings")
    path = os.fspath(program or os.environ.get("JINDOU_NODE") or "jindou-node")
    command = [path, "--throw-away", *(checked("each flag", x) for x in flags)]
    return ThrowAwayNode(_Process(command, timeout_or(TIMEOUT, timeout)))
