"""Builds the payloads of texts, cards, polls and status lines."""
import base64
import json
import re
from collections.abc import Iterable, Mapping, Sequence

from ._arguments import checked, optional_object, optional_text, uids_in
from ._encoding import Json, to_json
from ._polls import checked_label, checked_poll

# Each has a "label", and either an "id" or a "url".
type Buttons = Sequence[Mapping[str, str]]

TEXT_TYPE = 1
LINE_TYPE = 1100
CARD_TYPE = 1200

BUTTONS_MAX = 10
PRESSERS_MAX = 1000
BUTTON_ID_BYTES_MAX = 64


def _checked_button(name: str, fields: object) -> Json:
    if not isinstance(fields, Mapping):
        raise TypeError(f"{name} must be a dict")
    if unknown := [x for x in fields if x not in ("id", "label", "url")]:
        raise TypeError(f"unknown option {unknown[0]}. It can be: id, label, url")
    label = checked_label(f"the label of {name}", fields.get("label"))
    if (fields.get("id") is None) == (fields.get("url") is None):
        raise TypeError(f"{name} needs either an id or a url")
    if fields.get("id") is None:
        url = checked(f"the url of {name}", fields["url"])
        if re.fullmatch(r"(https?://|mailto:)\S+", url, re.IGNORECASE):
            return {"label": label, "url": url}
        raise ValueError(
            f"the url of {name} must begin with https://, http:// or mailto:, and have no spaces")
    if len(checked(f"the id of {name}", fields["id"]).encode()) > BUTTON_ID_BYTES_MAX:
        raise ValueError(f"the id of {name} has more than {BUTTON_ID_BYTES_MAX} bytes")
    return {"id": fields["id"], "label": label}


def _checked_buttons(values: object) -> list[Json]:
    """Clients would leave an invalid button out, and show no error."""
    if isinstance(values, (str, bytes)) or not isinstance(values, Sequence):
        raise TypeError("buttons must be a list")
    if len(values) > BUTTONS_MAX:
        raise ValueError(f"a card has at most {BUTTONS_MAX} buttons")
    buttons = [_checked_button(f"buttons[{at}]", x) for at, x in enumerate(values)]
    ids = [x["id"] for x in buttons if "id" in x]
    if repeated := [x for x in ids if ids.count(x) > 1]:
        raise ValueError(f"two buttons have the id {json.dumps(repeated[0], ensure_ascii=False)}")
    return buttons


def fields_of(text: str | None, buttons: Buttons | None, title: str | None,
              pressable_by: Iterable[str] | None) -> Json:
    """Checks the arguments, and returns the fields of a payload that they set."""
    fields: Json = {"content": optional_text("text", text), "title": optional_text("title", title)}
    if buttons is not None:
        fields.update(type=CARD_TYPE, buttons=_checked_buttons(buttons))
    if pressable_by is not None:
        # The same users in another order must give the same content, which ends no press.
        fields["pressable_by"] = sorted(uids_in("pressable_by", pressable_by))
        if len(fields["pressable_by"]) > PRESSERS_MAX:
            raise ValueError(f"pressable_by has at most {PRESSERS_MAX} users")
    return {name: x for name, x in fields.items() if x is not None}


def with_fields(payload: Json | None, fields: Json) -> Json:
    """Adds the result of `fields_of` to a payload."""
    whole = {**(payload or {}), **fields}
    if "content" in fields:
        whole.setdefault("type", TEXT_TYPE)
    if "title" in fields and whole.get("type") != CARD_TYPE:
        raise TypeError("a title needs buttons")
    if "pressable_by" in fields and whole.get("type") != CARD_TYPE:
        raise TypeError("only a card can name who may press it")
    if "buttons" in fields:
        if (payload or {}).get("type") not in (None, TEXT_TYPE, CARD_TYPE):
            raise TypeError("only a text or a card can have buttons")
        # Lists of chats, notifications and older clients show only the text.
        checked("the text of a card", whole.get("content"))
    return whole


def payload_of(payload: object, fields: Json, poll: object = None) -> Json:
    if payload is None and "content" not in fields:
        raise TypeError("give a string as text, or a payload")
    whole = with_fields(optional_object("payload", payload), fields)
    if poll is not None:
        whole["poll"] = checked_poll(poll)
        checked("the text of a poll", whole.get("content"))
        if whole.get("type") != TEXT_TYPE:
            raise TypeError("only a text can have a poll")
    return whole


def line_of(text: str) -> Json:
    return {"type": LINE_TYPE, "action": "status", "content": checked("text", text)}


def encode_payload(payload: Json) -> str:
    """Returns base64."""
    return base64.b64encode(to_json(payload)).decode()
