"""Adds and removes the members of a group."""
from ._encoding import Json
from ._transport import Call

# The node writes this many members well within its deadline.
BATCH_SIZE = 1000

# The node's limit for a request with `unread`.
UNREAD_BATCH_SIZE = 500


async def change_members(call: Call, verb: str, channel: Json, uids: list[str],
                         unread: bool = False) -> list[str]:
    """Returns the users whom the node has skipped."""
    fields = {**channel, "unread": 1} if unread else channel
    size = UNREAD_BATCH_SIZE if unread else BATCH_SIZE
    skipped: list[str] = []
    for at in range(0, len(uids), size):
        response = await call.write(f"/channel/subscriber_{verb}",
                                    {**fields, "subscribers": uids[at:at + size]})
        skipped += response.get("skipped_uids", [])
    return skipped
