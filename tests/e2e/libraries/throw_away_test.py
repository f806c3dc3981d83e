"""The helpers that start a throw-away node. throw_away.test.mjs runs this file with pytest."""
import asyncio
import subprocess
import sys
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest

from jindou.testing import ThrowAwayNode, start_node


class BackEnd(HTTPServer):
    """Rejects the first webhook. `taken` has the arguments of `parse` for each of the others."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.has_rejected = False
        self.taken: list[tuple[bytes, object, str]] = []


class Handler(BaseHTTPRequestHandler):
    server: BackEnd

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["content-length"]))
        if self.server.has_rejected:
            self.server.taken.append((body, self.headers, self.path.split("=")[-1]))
        self.send_response(200 if self.server.has_rejected else 500)
        self.send_header("content-length", "0")
        self.end_headers()
        self.server.has_rejected = True


@pytest.fixture
def back_end() -> Iterator[BackEnd]:
    with BackEnd() as server:
        threading.Thread(target=server.serve_forever, args=[0.05]).start()
        yield server
        server.shutdown()


@pytest.fixture
def jindou_flags(back_end: BackEnd) -> list[str]:
    return [f"--webhook.http-addr=http://127.0.0.1:{back_end.server_port}/", "--cluster.groups=2",
            "--webhook.focus-events=msg.notify,msg.unread", "--webhook.unread-delay=1s"]


def test_waits_for_webhooks_and_stops(jindou_node: ThrowAwayNode, back_end: BackEnd) -> None:
    async def send() -> None:
        async with jindou_node.async_chat as chat:
            await chat.send(sender="ann", to="ben", text="hi")

    asyncio.run(send())
    jindou_node.wait_for_webhooks()
    assert "msg.notify" in [name for _, _, name in back_end.taken]
    jindou_node.wait_for_webhooks(reminders=True)
    events = [jindou_node.chat.webhooks.parse(*x) for x in back_end.taken]
    assert [x.reminder.uid for x in events if x.reminder] == ["ben"]
    # The chat is reported, so it has no further reminder on this day.
    jindou_node.chat.send(sender="ann", to="ben", text="again")
    jindou_node.wait_for_webhooks(reminders=True)
    assert [name for _, _, name in back_end.taken].count("msg.unread") == 1

    assert Path(jindou_node.data_dir).exists()
    jindou_node.stop()
    assert not Path(jindou_node.data_dir).exists()


def test_says_why_a_node_does_not_start(tmp_path: Path) -> None:
    silent = tmp_path / "silent"
    with pytest.raises(RuntimeError, match="cannot run .*silent.*JINDOU_NODE"):
        start_node(program=silent)
    silent.write_text("#!/bin/sh\nexec sleep 600\n")
    silent.chmod(0o700)
    with pytest.raises(RuntimeError, match="not ready after 0.1 seconds"):
        start_node(program=silent, timeout=0.1)
    with pytest.raises(RuntimeError, match="(?s)did not start.*misspelled"):
        start_node(flags=["--misspelled.option=1"])
    with pytest.raises(TypeError):
        start_node(flags="--cluster.groups=2")


def test_needs_no_pytest() -> None:
    code = "import sys, jindou.testing; assert 'pytest' not in sys.modules"
    subprocess.run([sys.executable, "-c", code], check=True)
