"""Tests what only the Python library has. runtimes.test.mjs runs this with a node."""
import asyncio
import base64
import gc
import hmac
import os
import pickle
import socket
import threading
import time
import unittest
import weakref
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

import django.conf
import django.test
import flask
import starlette.requests

from jindou import AsyncJindou, Jindou, JindouError
from jindou._stream_events import StreamEvents

URL, OPTIONS = os.environ["NODE_URL"], {"token": os.environ["NODE_TOKEN"], "webhook_secret": "s"}
chat, async_chat = Jindou(URL, **OPTIONS), AsyncJindou(URL, **OPTIONS)
django.conf.settings.configure()


def streams_in(group):
    return [(x.text, x.raw["event_meta"]["events"][0]["status"]) for x in chat.history(group=group)]


async def until(is_done):
    async with asyncio.timeout(60):
        while not is_done():
            await asyncio.sleep(0.01)


class PythonOnly(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        for group in ("block", "gone", "all", "alive", "many"):
            chat.groups.set(group)

    def test_a_block_closes_its_stream_or_lets_it_fail(self):
        async def with_asyncio():
            async with AsyncJindou(URL, **OPTIONS) as own, own.stream(group="block") as stream:
                await stream.write("async")
                raise KeyError

        with chat.stream(group="block") as stream:
            stream.write("whole")
        with self.assertRaises(KeyError), chat.stream(group="block") as stream:
            stream.write("half")
            raise KeyError
        self.assertRaises(KeyError, asyncio.run, with_asyncio())
        chat.stream(group="block").close("no block")
        self.assertEqual(streams_in("block"), [
            ("whole", "closed"), ("half", "error"), ("async", "error"), ("no block", "closed")])

    def test_a_stream_shows_life_until_it_is_dropped(self):
        offsets, append = [], StreamEvents._append

        async def note(events, before, delta):
            await append(events, before, delta)
            if delta == "" and before:
                offsets.append(before)

        async def check(client):
            stream = client.stream(group="alive")
            if started := stream.write(text := type(client).__name__):
                await started
            await until(lambda: offsets.count(text) >= 3)
            weak = weakref.ref(stream)
            del stream, started
            await until(lambda: gc.collect() >= 0 and weak() is None)

        with (mock.patch("jindou._stream.SIGN_OF_LIFE_SECONDS", 0.05),
              mock.patch.object(StreamEvents, "_append", note)):
            for client in (chat, async_chat):
                asyncio.run(check(client))
        self.assertEqual(streams_in("alive"), [("Jindou", "open"), ("AsyncJindou", "open")])

    def test_many_streams_share_few_threads(self):
        gate, waiting, append = threading.Event(), [], StreamEvents._append

        async def held(*args):
            waiting.append(threading.current_thread())
            gate.wait(60)
            await append(*args)

        before = threading.active_count()
        with Jindou(URL, **OPTIONS) as own, mock.patch.object(StreamEvents, "_append", held):
            streams = [own.stream(group="many") for _ in range(50)]
            for stream in streams:
                stream.write("a")
            asyncio.run(until(lambda: len(waiting) >= 32))
            self.assertLessEqual(threading.active_count() - before, 32 + 2)
            gate.set()
            for stream in streams:
                stream.close()
        self.assertEqual(streams_in("many"), [("a", "closed")] * 50)

    def test_one_iterator_fills_each_list_and_a_used_one_empties_none(self):
        for team in (iter("ab"), map(str, "ab"), (x for x in "ab")):
            chat.groups.set("iterators", observers=[], notes=[], labels=[])
            chat.groups.set("iterators", observers=team, notes=team, labels=team)
            group = chat.groups.get("iterators")
            self.assertEqual([group.observers, group.notes, group.labels], [["a", "b"]] * 3)
        with self.assertRaisesRegex(ValueError, "notes is an iterator that was already used"):
            chat.groups.set("iterators", notes=team)
        self.assertRaisesRegex(ValueError, "already used", chat.groups.add, "iterators", team)
        self.assertEqual(chat.groups.get("iterators"), group)
        team = iter("cd")
        chat.groups.set("iterators", members=team, admins=team, notes=(x for x in ""))
        group = chat.groups.get("iterators")
        self.assertEqual([group.admins, group.notes], [["c", "d"], []])

    def test_set_names_the_barred_users_also_if_it_writes_nothing(self):
        chat.groups.set("barring", public_read=True)
        chat.groups.bar("barring", "mal")
        skipped = []
        for writes in (True, False):
            self.assertIs(writes, chat.groups.set(
                "barring", members=["ann", "mal"], on_skipped=skipped.append))
        self.assertEqual(skipped, [["mal"], ["mal"]])

    def test_a_body_does_not_wait_for_the_acknowledgement_of_its_head(self):
        def sockets():
            return {x for x in gc.get_objects() if type(x) is socket.socket and x.fileno() >= 0}

        before = sockets()
        with Jindou(URL, **OPTIONS) as own:
            own.users.get("a")
            [new] = sockets() - before
            self.assertTrue(new.getsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY))

    def test_a_huge_number_or_a_deep_list_leaves_the_rest_of_a_payload(self):
        digits = "9" * 5000
        for value in (digits, "1e999", "[" * 5000 + '"]"' + "]" * 5000, '"' + '[\\"' * 200 + '"'):
            data = '{"x":%s,"type":1,"content":"Hi"}' % value
            chat.call("/message/send", {"channel_id": "huge", "channel_type": 2,
                                        "payload": base64.b64encode(data.encode()).decode()})
        messages = list(chat.history(group="huge"))
        self.assertEqual([x.text for x in messages], ["Hi"] * 4)
        self.assertEqual([str(x.payload["x"]) for x in messages],
                         [digits, "1e999", "[" * 99 + "None" + "]" * 99, '["' * 200])
        for message in messages:
            chat.edit(message, text=repr(message)[:10])

    def test_threads_processes_and_event_loops_share_a_client(self):
        def read_own(uid):
            return all(chat.users.get(uid).name == uid for _ in range(20))

        async def blocking_in_a_loop():
            return read_own("a") and list(chat.history(group="empty")) == []

        for uid in "abcd":
            chat.users.set(uid, name=uid)
        # Python warns of a fork beside other threads, so those of ended streams must not stay.
        for thread in threading.enumerate():
            if thread.name == "jindou":
                thread.join(60)
        if (child := os.fork()) == 0:
            try:
                os._exit(0 if read_own("b") else 1)
            finally:
                os._exit(2)
        self.assertEqual((read_own("a"), os.waitpid(child, 0)[1]), (True, 0))
        with ThreadPoolExecutor(4) as pool:
            self.assertTrue(all(pool.map(read_own, "abcd")))
        self.assertEqual([asyncio.run(async_chat.users.get(x)).name for x in "ab"], ["a", "b"])
        self.assertTrue(asyncio.run(blocking_in_a_loop()))

    def test_a_thousand_sends_at_once_succeed_after_cancelled_ones(self):
        async def send_all():
            async with AsyncJindou(URL, **OPTIONS, timeout=120) as own:
                cancelled = asyncio.gather(*(own.send(group="gone", text="a") for _ in range(100)))
                await asyncio.sleep(0)
                cancelled.cancel()
                await asyncio.gather(cancelled, return_exceptions=True)
                return await asyncio.gather(*(own.send(group="all", text="a") for _ in range(1000)))

        self.assertEqual(len(set(asyncio.run(send_all()))), 1000)

    def test_an_error_can_be_pickled_and_has_no_cause(self):
        with self.assertRaises(JindouError) as caught:
            chat.call("/nothing")
        self.assertIsNone(caught.exception.__context__)
        self.assertEqual(pickle.loads(pickle.dumps(caught.exception)).status, 404)

    def test_parses_the_requests_of_frameworks(self):
        now, path, body = int(time.time()), "/hook?event=user.onlinestatus", '["é"]'.encode()
        value = f"t={now},v1={hmac.digest(b's', b'%d.%s' % (now, body), 'sha256').hex()}"

        async def receive():
            return {"type": "http.request", "body": body}

        of_starlette = starlette.requests.Request(
            {"type": "http", "query_string": path.split("?")[1].encode(),
             "headers": [(b"x-jindou-signature", value.encode())]}, receive)
        self.assertRaisesRegex(TypeError, "AsyncJindou", chat.webhooks.parse, of_starlette)
        events = [asyncio.run(async_chat.webhooks.parse(of_starlette)), chat.webhooks.parse(
            django.test.RequestFactory().post(path, body, "application/json",
                                              HTTP_X_JINDOU_SIGNATURE=value))]
        with flask.Flask("test").test_request_context(
                path, method="POST", data=body, headers={"X-Jindou-Signature": value}):
            events.append(chat.webhooks.parse(flask.request))
        self.assertEqual([(x.name, x.raw) for x in events], [("user.onlinestatus", ["é"])] * 3)


unittest.main()
