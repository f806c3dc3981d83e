"""Reads and changes the members and the observers of a group."""
import re
from urllib.parse import quote

from ._encoding import Json
from ._errors import JindouError
from ._transport import Call

# The node writes this many members well within its deadline.
BATCH_SIZE = 1000

# A proxy can decode and normalize a path. It changes no id of this form.
PLAIN_ID = re.compile(r"[\w-][\w.:-]*")


async def _read_pages(call: Call, channel: Json) -> list[str]:
    uids: list[str] = []
    while True:
        after = {"after": uids[-1]} if uids else {}
        page = await call.read("/channel/members", {**channel, **after})
        uids += (x["uid"] for x in page["members"])
        if not page["more"] or not page["members"]:
            return uids


async def read_members(call: Call, channel: Json) -> list[str]:
    try:
        return list(await call.read("/channel/subscribers", channel))
    except JindouError as error:
        if error.status != 404:
            raise
    # A node before release 0.8.0 returns all members at once only with the id in the path.
    if not PLAIN_ID.fullmatch(channel["channel_id"]):
        return await _read_pages(call, channel)
    group, kind = quote(channel["channel_id"], safe=""), channel["channel_type"]
    return list(await call.read(f"/cluster/channels/{group}/{kind}/subscribers"))


async def change_members(call: Call, verb: str, channel: Json, uids: list[str]) -> None:
    for at in range(0, len(uids), BATCH_SIZE):
        await call.write(f"/channel/subscriber_{verb}",
                         {**channel, "subscribers": uids[at:at + BATCH_SIZE]})


async def read_observers(call: Call, channel: Json) -> list[str] | None:
    """Returns None from a node before release 0.8.0."""
    try:
        return list((await call.read("/channel/observers", channel))["observers"])
    except JindouError as error:
        if error.status != 404:
            raise
    return None


async def change_observers(call: Call, verb: str, channel: Json, uids: list[str]) -> None:
    """One request can name as many observers as a group can have."""
    if uids:
        await call.write(f"/channel/observer_{verb}", {**channel, "observers": uids})
