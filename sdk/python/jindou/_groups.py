import math
from collections.abc import AsyncIterator, Callable, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from ._arguments import check_can_log_in, checked, count_or, is_never_stored, labels_in
from ._arguments import optional_flag, optional_seconds, read_once, uids_in
from ._channels import group_channel
from ._encoding import Json
from ._errors import JindouError
from ._listing import list_ids
from ._members import change_members
from ._modes import Mode, iterator, method
from ._profiles import Profile, profile_fields_of, read_profile
from ._transport import Call, Subject
from ._users import ErasureState

STAFF_MAX = 500

# The node can need many seconds for more members than these.
QUICK_MEMBERS_MAX = 1000

# Inside `Groups`, the name `list` is a method.
type Uids = list[str]


@dataclass(frozen=True)
class Group(Profile):
    id: str
    members: list[str]
    """All members, including the administrators and the owner."""
    admins: list[str]
    owner: str | None
    read_only: bool
    disbanded: bool
    raw: Json = field(repr=False)
    """The row of `/channel/get`, which has the other flags."""
    observers: list[str] = field(default_factory=list)
    labels: list[str] = field(default_factory=list)
    frozen: bool = False
    alert_observers: bool = False
    notes: list[str] = field(default_factory=list)
    """The staff of the notes."""
    notes_group: str | None = None
    """The id of the group that has the notes."""
    notes_of: str | None = None
    """If this group has the notes of another one, the id of that one."""
    version: int | None = None
    """It changes with the group, but not with its messages."""
    final_messages: bool = False
    readers_react: bool = False
    public_read: bool = False
    public_write: bool = False
    slow_seconds: int = 0
    send_ban: bool = False


def _users_in(owner: str | None, **lists: object) -> Json:
    """Returns the fields of `/channel/set` that name users."""
    users = {x: uids_in(x, y) for x, y in lists.items() if y is not None}
    if len(users.get("notes", [])) > STAFF_MAX:
        raise ValueError(f"notes has at most {STAFF_MAX} uids")
    owners = [] if owner in (None, "") else [checked("owner", owner)]
    # Only the node knows which other uids are new, and a user who is already there can stay.
    check_can_log_in(x for some in (owners, *users.values()) for x in some if is_never_stored(x))
    return {**users, "owner": owner}


def _version_in(value: object) -> int | None:
    if value == math.inf:
        raise ValueError("expected_version must be a version")
    return None if value is None else int(count_or(0, "expected_version", value))


async def _write_group(call: Call, body: Json) -> Uids:
    """Returns the users whom the node has skipped."""
    span = math.inf if len(body.get("members", [])) > QUICK_MEMBERS_MAX else None
    try:
        # A failed read needs no wait for a late write, and its retry has the same result.
        response = await call.read("/channel/set", {**body, "dry_run": 1})
        if response["changed"]:
            response = await call.request("repeatable", "/channel/set", body, span)
    except JindouError as error:
        if error.code != "invalid_list":
            raise
        raise ValueError(str(error)) from None
    return list(response.get("skipped_uids", []))


async def _read_group(call: Call, channel: Json) -> Json:
    """The other fields are those of the first page, so the version is never newer than a member."""
    group: Json = await call.read("/channel/describe", channel)
    page = group
    while page["more"]:
        page = await call.read("/channel/describe", {**channel, "after": page["members"][-1]})
        group["members"] += page["members"]
    return group


class Groups[M: Mode](Subject[M]):
    @method
    async def set(
        self, group: str, *, name: str | None = None, picture: str | None = None,
        extra: Mapping[str, Any] | None = None, members: Iterable[str] | None = None,
        admins: Iterable[str] | None = None, owner: str | None = None,
        read_only: bool | None = None, open: bool | None = None,
        admins_change_members: bool | None = None, admins_change_profile: bool | None = None,
        members_leave: bool | None = None, owner_sets_roles: bool | None = None,
        owner_disbands: bool | None = None, succession: bool | None = None,
        system_lines: bool | None = None, observers: Iterable[str] | None = None,
        labels: Iterable[str] | None = None, frozen: bool | None = None,
        alert_observers: bool | None = None, notes: Iterable[str] | None = None,
        unread: bool | None = None, alert_again: bool | None = None,
        expected_version: int | None = None, final_messages: bool | None = None,
        readers_react: bool | None = None, public_read: bool | None = None,
        public_write: bool | None = None, slow_seconds: int | None = None,
        on_skipped: Callable[[Uids], object] | None = None, send_ban: bool | None = None,
    ) -> bool:
        """Creates or changes a group in one step, and returns True if it has written anything.

        It writes only what differs, so you can call it at each page view. An argument that you
        omit stays as it is. All flags are off in a new group.

        With `members`, everybody else is removed, except `admins` and `owner` of the same call,
        who become members too. With `admins`, every other administrator becomes a plain member.
        A group needs no owner, and "" takes that role away. Omit `members` for a group that users
        join by themselves.

        `observers` read the group, but plain members do not see them. A member among them stays
        a member. `labels` filter the lists of chats, and each member can read them. No user can
        change anything in a group that is `frozen`. With `final_messages`, no user can edit or
        remove a message.

        With `alert_observers`, the observers get unread counts, pushes and reminders. `notes` is
        the staff of a second group, which is hidden from all other users. With `unread`, the
        members that this call adds get the chat unread, with one push. With `alert_again`, all
        observers get it so, if this call turns `alert_observers` on.

        With `public_read`, every user of the group's tenant can watch it, and with `public_write`
        also write. With `readers_react`, all members of a `read_only` group can react and vote.
        A sender waits `slow_seconds` between two messages, but administrators do not wait.
        With `send_ban`, nobody can write in the group, not even your back end.

        If the group differs and its `version` is not `expected_version`, the call fails with the
        code "version_conflict".

        It adds no barred user. If it has skipped some, it calls `on_skipped` with their uids. That
        is a plain function, also for the asynchronous client.
        """
        if on_skipped is not None and not callable(on_skipped):
            raise TypeError("on_skipped must be a function")
        members, admins, observers, labels, notes = read_once(
            members=members, admins=admins, observers=observers, labels=labels, notes=notes)
        channel = group_channel(group)
        if group.endswith("____cmd"):
            raise ValueError("this is not the id of a user or a group")
        flags = {
            "frozen": frozen, "alert_observers": alert_observers, "alert_again": alert_again,
            "unread": unread, "read_only": read_only, "open": open,
            "admins_change_members": admins_change_members,
            "admins_change_profile": admins_change_profile, "members_leave": members_leave,
            "owner_sets_roles": owner_sets_roles, "owner_disbands": owner_disbands,
            "succession": succession, "system_lines": system_lines,
            "final_messages": final_messages, "readers_react": readers_react,
            "public_read": public_read, "public_write": public_write, "send_ban": send_ban}
        fields = {
            **channel, **profile_fields_of(name, picture, extra),
            **_users_in(owner, members=members, admins=admins, observers=observers, notes=notes),
            **{x: optional_flag(x, y) for x, y in flags.items()},
            "labels": None if labels is None else labels_in(labels),
            "slow_seconds": optional_seconds("slow_seconds", slow_seconds),
            "expected_version": _version_in(expected_version)}
        async with Call(self._nodes) as call:
            skipped = await _write_group(call, {x: y for x, y in fields.items() if y is not None})
        if skipped and on_skipped:
            on_skipped(skipped)
        return call.has_written

    @method
    async def get(self, group: str) -> Group | None:
        """Returns None if the group does not exist."""
        channel = group_channel(group)
        async with Call(self._nodes) as call:
            row = await read_profile(call, channel)
            if row.get("exists") == 0 or not (x := await _read_group(call, channel))["exists"]:
                return None
            return Group(
                id=group, name=x["name"], picture=x["logo"], extra=x["extra"],
                members=x["members"], admins=x["admins"], owner=x["owner"] or None,
                read_only=x["read_only"] == 1, disbanded=x["disband"] == 1, raw=row,
                observers=x["observers"], labels=x["labels"], frozen=x["frozen"] == 1,
                alert_observers=x["alert_observers"] == 1, notes=x["notes"],
                notes_group=x.get("notes_group"), notes_of=x.get("notes_of"),
                version=x.get("version"), final_messages=x["final_messages"] == 1,
                readers_react=x.get("readers_react") == 1, public_read=x.get("public_read") == 1,
                public_write=x.get("public_write") == 1, slow_seconds=x.get("slow_seconds", 0),
                send_ban=x.get("send_ban") == 1)

    @iterator
    def list(self, prefix: str) -> AsyncIterator[str]:
        """Iterates over the ids of the groups that begin with `prefix`, also those of notes."""
        return list_ids(self._nodes, "/channel/list", "channel_ids", prefix)

    @method
    async def add(self, group: str, members: Iterable[str], *, unread: bool | None = None) -> Uids:
        """Returns the users whom it has skipped, because they are barred.

        With `unread`, each user who becomes a member gets the chat unread, with one push.
        """
        channel, uids = group_channel(group), uids_in("members", members)
        is_unread = optional_flag("unread", unread) == 1
        check_can_log_in(uids)
        async with Call(self._nodes) as call:
            return await change_members(call, "add", channel, uids, is_unread)

    @method
    async def remove(self, group: str, members: Iterable[str]) -> None:
        channel, uids = group_channel(group), uids_in("members", members)
        async with Call(self._nodes) as call:
            await change_members(call, "remove", channel, uids)

    @method
    async def silence(self, group: str, uid: str) -> None:
        """The member can still read the group, but cannot write in it."""
        await self._restrict("/channel/silence", group, uid, silenced=1)

    @method
    async def unsilence(self, group: str, uid: str) -> None:
        await self._restrict("/channel/silence", group, uid, silenced=0)

    @method
    async def bar(self, group: str, uid: str) -> None:
        """The user cannot watch or join the public group, nor be added. A member is removed."""
        await self._restrict("/channel/bar", group, uid, barred=1)

    @method
    async def unbar(self, group: str, uid: str) -> None:
        await self._restrict("/channel/bar", group, uid, barred=0)

    @method
    async def disband(self, group: str) -> None:
        """Nobody can write in the group any more. Its messages stay."""
        await self._nodes.write("/channel/delete", group_channel(group))

    @method
    async def erase(self, group: str) -> ErasureState:
        """Hides the group and its notes, and starts to remove their data. You cannot undo this."""
        response = await self._nodes.write("/channel/erase", group_channel(group))
        state: ErasureState = response["state"]
        return state

    @method
    async def erasure_state(self, group: str) -> ErasureState:
        response = await self._nodes.read("/channel/erase_status", group_channel(group))
        state: ErasureState = response["state"]
        return state

    async def _restrict(self, path: str, group: str, uid: str, **change: int) -> None:
        await self._nodes.write(path, {
            **group_channel(group), "member_uid": checked("uid", uid), **change})
