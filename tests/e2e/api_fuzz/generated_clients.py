"""Generates a client for each of the two APIs of a node, and uses both.

usage: generated_clients.py MANAGER_URL CLIENT_URL, with JINDOU_TOKEN set
"""
import importlib
import json
import os
import pathlib
import subprocess
import sys
import tempfile

import httpx

manager_url, client_url = sys.argv[1:]
token = {"token": os.environ["JINDOU_TOKEN"]}


class Generated:
    """A generated package, whose calls are found by their operationId."""

    def __init__(self, folder, name, description, url, headers):
        spec = folder / f"{name}.json"
        spec.write_bytes(httpx.get(f"{manager_url}/docs/{description}",
                                   headers=token, trust_env=False).content)
        programs = pathlib.Path(sys.executable).parent
        subprocess.run(
            [programs / "openapi-python-client", "generate", "--fail-on-warning",
             "--meta=none", f"--path={spec}", f"--output-path={folder / name}"],
            check=True, env={**os.environ, "PATH": f"{programs}:{os.environ['PATH']}"})
        self.root = folder / name
        self.client = importlib.import_module(name).Client(
            url, headers=headers, httpx_args={"trust_env": False})

    def call(self, operation, body_class, **fields):
        path = next(self.root.glob(f"api/*/{operation}.py"))
        module = importlib.import_module(f"{self.root.name}.api.{path.parent.name}.{operation}")
        body = getattr(module, body_class).from_dict(fields)
        return module.sync(client=self.client, body=body)


def main(folder):
    sys.path.insert(0, str(folder))
    manager = Generated(folder, "manager", "openapi.json", manager_url, token)
    manager.call("set_user_token", "SetUserTokenBody", uid="zoe", token="t", device_flag=1)
    sent = manager.call("send_message", "SendMessageBody", from_uid="zoe", channel_id="yan",
                        channel_type=1, payload={"type": 1})
    lines = [{"type": "more", "cursor": ""}]
    while lines[-1]["type"] == "more":
        cursor = lines.pop()["cursor"]
        page = manager.call("export_user", "ExportUserBody", uid="zoe", cursor=cursor)
        lines += map(json.loads, page.splitlines())
    types = [line["type"] for line in lines]
    assert "message" in types and types[-1] == "end", types

    zoe = Generated(folder, "user", "client-openapi.json", client_url,
                    {"Authorization": "Bearer t", "X-Uid": "zoe", "X-Device-Flag": "1"})
    page = zoe.call("sync_messages", "SyncMessagesBody", channel_id="yan", channel_type=1)
    assert [x.message_id for x in page.messages] == [sent.data.message_idstr], page
    error = zoe.call("sync_messages", "SyncMessagesBody", channel_id="other", channel_type=2)
    assert error.code == "channel_not_accessible", error
    print("both generated clients work")


with tempfile.TemporaryDirectory() as temporary:
    main(pathlib.Path(temporary))
