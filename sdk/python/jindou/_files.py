import mimetypes
import re

import httpx

from ._arguments import checked, count_or, optional_text
from ._channels import SYSTEM_UID, address_of
from ._encoding import Json
from ._messages import Message, address_in, check_message
from ._modes import Mode, method
from ._transport import Call, Subject

PICTURE_TYPE = 2
FILE_TYPE = 8
KEY_FORM = re.compile(r"([0-9a-f]{32}/){2}[0-9a-f]{32}(\.[a-z0-9]{1,4})?")

# An upload gets the usual timeout, and the time of its transfer at this speed.
BYTES_PER_SECOND = 100_000


class Files[M: Mode](Subject[M]):
    @method
    async def upload(self, data: bytes, *, name: str, group: str | None = None,
                     to: str | None = None, sender: str | None = None,
                     content_type: str | None = None, width: int = 0, height: int = 0) -> Json:
        """Stores a file for one chat, and returns the payload to send there. Its "url" is the key.

        `content_type` follows from `name` by default. With the `width` and the `height` of a
        picture, clients reserve its space before it has loaded.
        """
        if not isinstance(data, (bytes, bytearray)):
            raise TypeError("data must be bytes")
        guessed, _ = mimetypes.guess_type(checked("name", name))
        kind = optional_text("content_type", content_type) or guessed or ""
        sides = {"width": count_or(0, "width", width), "height": count_or(0, "height", height)}
        address, size, nodes = address_of(group, to, sender), len(data), self._nodes
        uid = address.pop("from_uid")
        body = {**address, "login_uid": uid, "size": size, "content_type": kind, "tracked": 1}
        # The signed address expires, so it is fetched only when the turn of the upload has come.
        async with Call(nodes, "uploads", nodes.timeout + size / BYTES_PER_SECOND) as call:
            grant = await call.request("read", "/file/upload", body, nodes.timeout)
            await call.upload(httpx.Request(
                grant["method"], grant["url"], headers=grant["headers"], content=bytes(data)))
        payload = {"type": FILE_TYPE, "url": grant["key"], "name": name, "size": size}
        # Only the key of a file that a browser may show has an extension.
        if kind.startswith("image/") and "." in grant["key"]:
            payload.update(type=PICTURE_TYPE, **sides)
        return payload

    @method
    async def link(self, message: Message) -> str | None:
        """Returns an address of the message's file for an hour, or None if it has no file."""
        check_message(message)
        key = (message.payload or {}).get("url")
        if not isinstance(key, str) or not KEY_FORM.fullmatch(key):
            return None
        address = address_in(message)
        sender = address.pop("from_uid")
        # The sender may have left the group.
        body = {**address, "login_uid": sender if message.to else SYSTEM_UID, "keys": [key]}
        files = (await self._nodes.read("/file/link", body))["files"]
        return str(files[0]["url"]) if files else None
