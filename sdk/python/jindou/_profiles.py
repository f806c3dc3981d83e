import re
from dataclasses import dataclass

from ._arguments import optional_object, optional_text
from ._encoding import Json, to_json
from ._transport import Call

# The node removes these from a name, which would then differ at each call.
CONTROLS = re.compile("[\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]")


@dataclass(frozen=True)
class Profile:
    name: str
    picture: str
    """The address of a picture, or the key of an uploaded one."""
    extra: Json
    """Your own fields."""


async def read_profile(call: Call, channel: Json) -> Json:
    rows: list[Json] = (await call.read("/channel/get", {"channels": [channel]}))["channels"]
    if not rows:
        raise ValueError("this is not the id of a user or a group")
    return rows[0]


def _differences(row: Json, wanted: Json) -> Json:
    """Returns the wanted fields that `row` does not have yet."""
    return {name: value for name, value in wanted.items()
            if value is not None and to_json(value) != to_json(row.get(name, 0))}


def profile_fields_of(name: object, picture: object, extra: object) -> Json:
    """Returns the fields of `/channel/profile`."""
    text = optional_text("name", name)
    return {"name": text and CONTROLS.sub("", text), "logo": optional_text("picture", picture),
            "extra": optional_object("extra", extra)}


async def write_profile(call: Call, channel: Json, row: Json, fields: Json) -> None:
    if changed := _differences(row, fields):
        await call.write("/channel/profile", {**channel, **changed})
