"""Turns the names of this library into those of the manager API, and checks them."""
from collections.abc import Iterable
from urllib.parse import quote

from ._encoding import Json

PERSON = 1
GROUP = 2
SYSTEM_UID = "____system"


def checked(name: str, value: object) -> str:
    """The node takes a missing name for its default, such as the system, so none may be missing."""
    if not isinstance(value, str):
        raise TypeError(f"{name} must be a string")
    if not value.strip():
        raise ValueError(f"{name} must not be empty")
    return value


def uids_in(name: str, values: Iterable[str]) -> list[str]:
    if isinstance(values, str):
        raise TypeError(f"{name} must be a list of uids")
    return [checked(f"each uid in {name}", x) for x in dict.fromkeys(values)]


def group_channel(group: object) -> Json:
    return {"channel_id": checked("group", group), "channel_type": GROUP}


def user_channel(uid: object) -> Json:
    return {"channel_id": checked("uid", uid), "channel_type": PERSON}


def list_path(channel: Json, name: str) -> str:
    channel_id = quote(channel["channel_id"], safe="")
    return f"/cluster/channels/{channel_id}/{channel['channel_type']}/{name}"


def address_of(group: str | None, to: str | None, sender: str | None) -> Json:
    if (group is None) == (to is None):
        raise TypeError("give either group or to")
    # No chat list would show a one-to-one message of the system.
    if sender is None and to is not None:
        raise TypeError("a message to one user needs a sender, such as an account for notices")
    uid = SYSTEM_UID if sender is None else checked("sender", sender)
    return {**(group_channel(group) if to is None else user_channel(to)), "from_uid": uid}
