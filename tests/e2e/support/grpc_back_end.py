"""A gRPC server with the webhook service of WuKongIM v2, for tests.

usage: grpc_back_end.py HOST:PORT [--accept-all] [GRPC_OPTION=NUMBER...]

It prints its port and then each request as a line of JSON, and reads from its
standard input how to respond. grpc_back_end.mjs describes the responses. The
server ends when its input closes. It needs no generated code.
"""
import itertools
import json
import os
import queue
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

import grpc

# EventResp with the status Success, with an explicit Error, and with no field.
MESSAGES = {"success": b"\x08\x01", "error": b"\x08\x00", "empty": b""}

ids = itertools.count(1)
waiting = {}
output = threading.Lock()


def report(**fields):
    with output:
        print(json.dumps(fields), flush=True)


def read_fields(message):
    """Returns the values of EventReq by their field numbers."""
    fields = {}
    at = 0
    while at < len(message):
        key = message[at]
        assert key & 7 == 2, "EventReq has only strings and bytes"
        size = 0
        for shift in itertools.count(0, 7):
            at += 1
            size |= (message[at] & 0x7F) << shift
            if message[at] < 0x80:
                break
        fields[key >> 3] = message[at + 1:at + 1 + size].decode()
        at += 1 + size
    assert at == len(message), "the last field is truncated"
    return fields


def send_webhook(request, context):
    """Responds as a stream, because only that can fail after its message."""
    number = next(ids)
    fields = read_fields(request)
    answers = waiting[number] = queue.SimpleQueue()
    if "--accept-all" in sys.argv:
        answers.put({"message": "success"})
    context.add_callback(lambda: answers.put({}))
    report(id=number, event=fields[1], text=fields[2], bytes=len(request),
           headers=dict(context.invocation_metadata()), peer=context.peer(),
           seconds=context.time_remaining())
    answer = answers.get()
    del waiting[number]
    if "message" in answer:
        yield MESSAGES[answer["message"]]
    if "code" in answer:
        context.abort(grpc.StatusCode[answer["code"]], answer.get("text", ""))


def main():
    options = [x.split("=") for x in sys.argv[2:] if "=" in x]
    service = grpc.method_handlers_generic_handler(
        "wkhook.WebhookService",
        {"SendWebhook": grpc.unary_stream_rpc_method_handler(send_webhook)})
    server = grpc.server(ThreadPoolExecutor(64), [service],
                         options=[(name, int(x)) for name, x in options])
    port = server.add_insecure_port(sys.argv[1])
    server.start()
    report(port=port)
    for line in sys.stdin:
        answer = json.loads(line)
        if answers := waiting.get(answer["id"]):
            answers.put(answer)
    # A normal exit would wait for the calls that have no response yet.
    os._exit(0)


main()
