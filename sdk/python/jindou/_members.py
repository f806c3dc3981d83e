"""Reads and changes the members, the observers and the staff of the notes of a group."""
import re
from urllib.parse import quote

from ._encoding import Json
from ._errors import JindouError
from ._transport import Call

# The node writes this many members well within its deadline.
BATCH_SIZE = 1000

# The node's limit for a request with `unread`.
UNREAD_BATCH_SIZE = 500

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


async def change_members(call: Call, verb: str, channel: Json, uids: list[str],
                         unread: bool = False) -> None:
    fields = {**channel, "unread": 1} if unread else channel
    size = UNREAD_BATCH_SIZE if unread else BATCH_SIZE
    for at in range(0, len(uids), size):
        await call.write(f"/channel/subscriber_{verb}",
                         {**fields, "subscribers": uids[at:at + size]})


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


async def read_staff(call: Call, channel: Json, row: Json) -> list[str]:
    """Returns the staff of the notes. A group without notes needs no request."""
    if not row.get("notes_group"):
        return []
    return list((await call.read("/channel/notes", channel))["uids"])


async def write_staff(call: Call, channel: Json, old: list[str], new: list[str]) -> None:
    if set(old) != set(new):
        await call.write("/channel/notes_set", {**channel, "uids": new})
