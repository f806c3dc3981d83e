import uuid

from ._arguments import checked, optional_flag
from ._encoding import Json
from ._features import Feature, need_feature
from ._lanes import LaneName
from ._messages import Message
from ._payloads import TEXT_TYPE, encode_payload
from ._stored import Stored, users_of
from ._transport import Call, Nodes

QUOTE_LENGTH_MAX = 200


def _quote_of(message: Message) -> Json:
    """Returns the field "reply" in the form that the clients use."""
    return {"message_id": message.id, "message_seq": message.seq,
            "from_uid": message.sender or "", "from_name": "",
            "payload": {"type": TEXT_TYPE, "content": message.text[:QUOTE_LENGTH_MAX]}}


def parent_of(reply_to: Message | str | None, group: str | None, to: str | None,
              sender: str | None) -> Stored | None:
    return None if reply_to is None else Stored(reply_to, group, users_of(to, sender))


class Outgoing:
    """A message that is ready to be sent."""

    def __init__(self, address: Json, payload: Json, key: str | None, red_dot: bool,
                 keep_unread: bool, *, feature: Feature | None = None,
                 parent: Stored | None = None, is_stream: bool = False) -> None:
        number = str(uuid.uuid4()) if key is None else checked("idempotency_key", key)
        self.address = {**address, "client_msg_no": number}
        self.payload = payload
        self._feature = feature
        self._parent = parent
        self._lane: LaneName = "streams" if is_stream else "sends"
        self._body = {
            **self.address,
            "payload": encode_payload(payload),
            "header": {"red_dot": int(optional_flag("red_dot", red_dot) != 0)},
            "is_stream": int(is_stream),
            "keep_unread": optional_flag("keep_unread", keep_unread) or 0,
            "once": 1,
        }

    async def send(self, nodes: Nodes) -> str:
        async with Call(nodes, self._lane) as call:
            if self._feature:
                await need_feature(call, self._feature)
            if self._parent:
                quote = _quote_of(await self._parent.message(call))
                self._body["payload"] = encode_payload({**self.payload, "reply": quote})
                # A stream repeats a failed send, whose content must then be the same.
                self._parent = None
            sent = await call.request("harmless", "/message/send", self._body)
        return str(sent["data"]["message_idstr"])
