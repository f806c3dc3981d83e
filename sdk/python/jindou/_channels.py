"""Turns the names of this library into those of the manager API, and checks them."""
from ._arguments import checked
from ._encoding import Json

PERSON = 1
GROUP = 2
SYSTEM_UID = "____system"


def group_channel(group: object) -> Json:
    return {"channel_id": checked("group", group), "channel_type": GROUP}


def user_channel(uid: object) -> Json:
    return {"channel_id": checked("uid", uid), "channel_type": PERSON}


def address_of(group: str | None, to: str | None, sender: str | None) -> Json:
    if (group is None) == (to is None):
        raise TypeError("give either group or to")
    # No chat list would show a one-to-one message of the system.
    if sender is None and to is not None:
        raise TypeError("a message to one user needs a sender, such as an account for notices")
    uid = SYSTEM_UID if sender is None else checked("sender", sender)
    return {**(group_channel(group) if to is None else user_channel(to)), "from_uid": uid}
