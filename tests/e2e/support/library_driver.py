"""Makes the calls of libraries.mjs with the Python library. Each line of input is one call."""
import asyncio
import base64
import dataclasses
import datetime
import inspect
import json
import re
import sys
import traceback
from collections.abc import AsyncIterator, Iterator
from concurrent.futures import ThreadPoolExecutor

import jindou

IS_ASYNC = sys.argv[1] == "asyncio"
objects = {"module": {"open": jindou.AsyncJindou if IS_ASYNC else jindou.Jindou}}


def snake(name):
    return re.sub("[A-Z]", lambda x: "_" + x[0].lower(), name)


def camel(name):
    return re.sub("_([a-z])", lambda x: x[1].upper(), name)


def handle(value):
    objects[str(id(value))] = value
    return {"$handle": str(id(value))}


def decode(value):
    if "$bytes" in value:
        return base64.b64decode(value["$bytes"])
    return objects[value["$handle"]] if "$handle" in value else value


def encode(value):
    if isinstance(value, datetime.datetime):
        return {"$date": value.isoformat()}
    if dataclasses.is_dataclass(value):
        return {"$fields": {camel(x): y for x, y in vars(value).items()}, **handle(value)}
    return {"$printed": repr(value), "$id": getattr(value, "id", None), **handle(value)}


def begin(call):
    target = objects[call["target"]]
    for name in call["path"]:
        target = target[name] if isinstance(target, dict) else getattr(target, snake(name))
    named = {snake(x): y for x, y in call["named"].items()}
    if "timeout_ms" in named:
        named["timeout"] = named.pop("timeout_ms") / 1000
    return target(*call["args"], **named)


def run_blocking(call):
    result = begin(call)
    if isinstance(result, jindou.Stream):
        result.__enter__()
    return list(result) if isinstance(result, Iterator) else result


async def run_async(call):
    result = begin(call)
    if isinstance(result, jindou.Stream):
        return await result.__aenter__()
    if isinstance(result, AsyncIterator):
        return [x async for x in result]
    return await result if inspect.isawaitable(result) else result


async def answer(call):
    try:
        result = await (run_async(call) if IS_ASYNC else asyncio.to_thread(run_blocking, call))
        reply = {"result": result}
    except Exception as error:
        reply = {"error": {"name": type(error).__name__, "message": str(error), **vars(error),
                           "printed": traceback.format_exc() + repr(error)}}
    print(json.dumps({"id": call["id"], **reply}, default=encode), flush=True)


async def main():
    # Many blocking calls can wait at the same time.
    asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(200))
    calls = []
    while line := await asyncio.to_thread(sys.stdin.readline):
        calls.append(asyncio.create_task(answer(json.loads(line, object_hook=decode))))

asyncio.run(main())
