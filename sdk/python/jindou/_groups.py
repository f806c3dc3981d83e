from collections.abc import AsyncIterator, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from ._arguments import check_can_log_in, checked, labels_in, optional_flag, read_once, uids_in
from ._channels import group_channel
from ._encoding import Json
from ._errors import JindouError
from ._features import need_feature
from ._listing import list_ids
from ._members import change_members, change_observers, read_members, read_observers
from ._members import read_staff, write_staff
from ._modes import Mode, iterator, method
from ._profiles import Profile, differences, profile_fields_of, read_profile, write_profile
from ._transport import Call, Subject
from ._users import ErasureState

MEMBER, OWNER, ADMIN = 0, 1, 2
ADMINS_MAX = 100
OBSERVERS_MAX = 500
STAFF_MAX = 500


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


@dataclass(frozen=True)
class _Wanted:
    """The checked arguments of `set`."""

    profile: Json
    settings: Json
    members: list[str] | None
    admins: list[str] | None
    owner: str | None
    observers: list[str] | None
    labels: list[str] | None
    frozen: int | None
    alert_observers: int | None
    notes: list[str] | None
    unread: bool


@dataclass(frozen=True)
class _Moves:
    """The changes of the members and the observers."""

    added: list[str]
    removed: list[str]
    promoted: list[str]
    """The observers who become members. They are not in `added`."""
    new_observers: list[str]
    """They can be members now, and are then not in `removed`."""
    old_observers: list[str]


def _moves_of(wanted: _Wanted, members: list[str], observers: list[str]) -> _Moves:
    """`members` and `observers` are the present ones."""
    owners = [wanted.owner] if wanted.owner else []
    kept = members if wanted.members is None else wanted.members
    inside = dict.fromkeys([*kept, *(wanted.admins or []), *owners])
    watching = dict.fromkeys(x for x in (observers if wanted.observers is None
                                         else wanted.observers) if x not in inside)
    # The node would reject the new observers only after the old ones are removed.
    if len(watching) > OBSERVERS_MAX:
        raise ValueError(f"a group has at most {OBSERVERS_MAX} observers")
    were_inside, were_watching = set(members), set(observers)
    return _Moves(
        added=[x for x in inside if x not in were_inside and x not in were_watching],
        removed=[x for x in members if x not in inside and x not in watching],
        promoted=[x for x in inside if x in were_watching],
        new_observers=[x for x in watching if x not in were_watching],
        old_observers=[x for x in observers if x not in inside and x not in watching])


def _role_changes(row: Json, admins: list[str] | None, owner: str | None) -> list[tuple[str, int]]:
    """Returns the roles to set. Demotions come before the administrators, which have a limit."""
    now = dict.fromkeys(row.get("admin_uids", []), ADMIN)
    if row.get("owner_uid"):
        now[row["owner_uid"]] = OWNER
    wanted = {uid: held if (admins if held == ADMIN else owner) is None else MEMBER
              for uid, held in now.items()}
    wanted.update(dict.fromkeys(admins or [], ADMIN))
    if owner:
        wanted[owner] = OWNER
    # The owner of a user group loses the role only to a new owner, who must therefore be first.
    return [(uid, role) for role in (OWNER, MEMBER, ADMIN) for uid in wanted
            if wanted[uid] == role != now.get(uid)]


async def _write_roles(call: Call, channel: Json, row: Json, wanted: _Wanted) -> bool:
    """Returns False if a role was rejected only because another call has changed the group."""
    admins, owner = wanted.admins, wanted.owner
    for uid, role in _role_changes(row, admins, owner):
        try:
            await call.write("/channel/role", {**channel, "member_uid": uid, "role": role})
        except JindouError as error:
            # The other call has removed the member, added administrators, or made this member
            # the owner.
            if (error.code == "member_not_found"
                    or (error.code == "limit_reached" and admins and len(admins) <= ADMINS_MAX)
                    or (error.code == "invalid_request"
                        and (owner or uid != row.get("owner_uid")))):
                return False
            raise
    return True


async def _write_moves(call: Call, channel: Json, row: Json, wanted: _Wanted,
                       moves: _Moves) -> bool:
    """Returns False if it must begin again."""
    # These two come first, because the observers have a limit.
    await change_observers(call, "remove", channel, moves.old_observers)
    await change_members(call, "add", channel, moves.promoted, wanted.unread)
    # The alert must not reach the users above. New observers need it to get the chat unread.
    if wanted.alert_observers == 1 and not row.get("alert_observers"):
        await call.write("/channel/settings", {**channel, "alert_observers": 1})
    # An observer leaves the members before a new member can see them. Only the owner waits for
    # the roles, so that nobody else inherits the group.
    late = [x for x in moves.new_observers if x == row.get("owner_uid")]
    early = [x for x in moves.new_observers if x not in late]
    await change_observers(call, "add", channel, early)
    await change_members(call, "add", channel, moves.added, wanted.unread)
    admins = [x for x in row.get("admin_uids", []) if x not in early]
    if not await _write_roles(call, channel, {**row, "admin_uids": admins}, wanted):
        return False
    await change_observers(call, "add", channel, late)
    await change_members(call, "remove", channel, moves.removed)
    return True


async def _write_group(call: Call, channel: Json, wanted: _Wanted) -> bool:
    """Reads the group, and writes what differs. Returns False if it must begin again."""
    row = await read_profile(call, channel)
    if row["disband"]:
        raise JindouError("the group is disbanded", "final", "channel_disbanded")
    if wanted.alert_observers or wanted.notes or wanted.unread:
        await need_feature(call, "team_inbox")
    settings = differences(row, wanted.settings)
    if wanted.alert_observers == 0 and row.get("alert_observers"):
        settings["alert_observers"] = 0
    if wanted.labels is not None and set(wanted.labels) != set(row.get("labels", [])):
        settings["labels"] = wanted.labels
    freezes = wanted.frozen == 1 and not row.get("frozen")
    needs_new_node = freezes or "labels" in settings or bool(wanted.observers)
    observers: list[str] | None = []
    # A node that lacks this call would ignore `frozen` and `labels`, and report success.
    if needs_new_node or wanted.observers is not None:
        observers = await read_observers(call, channel)
    if needs_new_node and observers is None:
        raise JindouError("labels, observers and frozen need release 0.8.0", "final",
                          "needs_upgrade")
    names_users = wanted.members is not None or wanted.admins or wanted.owner or wanted.observers
    members = await read_members(call, channel) if names_users else []
    moves = _moves_of(wanted, members, observers or [])
    staff = [] if wanted.notes is None else await read_staff(call, channel, row)
    notes = wanted.notes or []
    kept_staff = [x for x in notes if x in staff]
    check_can_log_in([*moves.added, *moves.new_observers, *(x for x in notes if x not in staff)])

    if row.get("exists") == 0:
        await call.write("/channel", channel)
    # Freezing is the first change and lifting it is the last, so no failure lets a user write.
    if freezes:
        await call.write("/channel/settings", {**channel, "frozen": 1})
    # Staff read the notes while they can read the group. So their list shrinks before the group
    # gains users, and grows after it has lost users.
    await write_staff(call, channel, staff, kept_staff)
    # The name comes before the settings, so that no system line calls a new group renamed.
    await write_profile(call, channel, row, wanted.profile)
    # The settings come before the members, so that nobody can write in a new read-only group.
    if settings:
        await call.write("/channel/settings", {**channel, **settings})
    if not await _write_moves(call, channel, row, wanted, moves):
        return False
    await write_staff(call, channel, kept_staff, notes)
    if wanted.frozen == 0 and row.get("frozen"):
        await call.write("/channel/settings", {**channel, "frozen": 0})
    return True


class Groups(Subject[Mode]):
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
        unread: bool | None = None,
    ) -> bool:
        """Creates or changes a group, and returns True if it has written anything.

        It writes only what differs, so you can call it at each page view. An argument that you
        omit stays as it is. All flags are off in a new group.

        With `members`, everybody else is removed, except `admins` and `owner` of the same call,
        who become members too. With `admins`, every other administrator becomes a plain member.
        A group needs no owner, and "" takes that role away.

        `observers` read the group, but plain members do not see them. A member among them stays
        a member. `labels` filter the lists of chats, and each member can read them. No user can
        change anything in a group that is `frozen`.

        With `alert_observers`, the observers get unread counts, pushes and reminders. `notes` is
        the staff of a second group, which is hidden from all other users. With `unread`, the
        members that this call adds get the chat unread, with one push.
        """
        members, admins, observers, labels, notes = read_once(
            members=members, admins=admins, observers=observers, labels=labels, notes=notes)
        flags = {
            "read_only": read_only, "open": open, "admins_change_members": admins_change_members,
            "admins_change_profile": admins_change_profile, "members_leave": members_leave,
            "owner_sets_roles": owner_sets_roles, "owner_disbands": owner_disbands,
            "succession": succession, "system_lines": system_lines}
        channel, wanted = group_channel(group), _Wanted(
            profile=profile_fields_of(name, picture, extra),
            settings={x: optional_flag(x, y) for x, y in flags.items()},
            members=None if members is None else uids_in("members", members),
            admins=None if admins is None else uids_in("admins", admins),
            owner=owner if owner in (None, "") else checked("owner", owner),
            observers=None if observers is None else uids_in("observers", observers),
            labels=None if labels is None else labels_in(labels),
            frozen=optional_flag("frozen", frozen),
            alert_observers=optional_flag("alert_observers", alert_observers),
            notes=None if notes is None else uids_in("notes", notes),
            unread=optional_flag("unread", unread) == 1)
        if len(wanted.notes or []) > STAFF_MAX:
            raise ValueError(f"notes has at most {STAFF_MAX} uids")
        async with Call(self._nodes) as call:
            rounds = 0
            while not await _write_group(call, channel, wanted):
                if not await call.pause(rounds := rounds + 1):
                    raise JindouError("other calls keep changing the group", "unknown", "conflict")
            return call.has_written

    @method
    async def get(self, group: str) -> Group | None:
        """Returns None if the group does not exist."""
        channel = group_channel(group)
        async with Call(self._nodes) as call:
            row = await read_profile(call, channel)
            if row.get("exists") == 0:
                return None
            return Group(
                id=group, name=row["name"], picture=row["logo"], extra=row["extra"],
                members=await read_members(call, channel),
                admins=row.get("admin_uids", []), owner=row.get("owner_uid") or None,
                read_only=row.get("read_only") == 1, disbanded=row["disband"] == 1, raw=row,
                observers=await read_observers(call, channel) or [],
                labels=row.get("labels", []), frozen=row.get("frozen") == 1,
                alert_observers=row.get("alert_observers") == 1,
                notes=await read_staff(call, channel, row),
                notes_group=row.get("notes_group"), notes_of=row.get("notes_of"))

    @iterator
    def list(self, prefix: str) -> AsyncIterator[str]:
        """Iterates over the ids of the groups that begin with `prefix`, also those of notes."""
        return list_ids(self._nodes, "/channel/list", "channel_ids", prefix)

    @method
    async def add(self, group: str, members: Iterable[str], *, unread: bool | None = None) -> None:
        """With `unread`, each user who becomes a member gets the chat unread, with one push."""
        channel, uids = group_channel(group), uids_in("members", members)
        is_unread = optional_flag("unread", unread) == 1
        check_can_log_in(uids)
        async with Call(self._nodes) as call:
            if is_unread:
                await need_feature(call, "team_inbox")
            await change_members(call, "add", channel, uids, is_unread)

    @method
    async def remove(self, group: str, members: Iterable[str]) -> None:
        channel, uids = group_channel(group), uids_in("members", members)
        async with Call(self._nodes) as call:
            await change_members(call, "remove", channel, uids)

    @method
    async def silence(self, group: str, uid: str) -> None:
        """The member can still read the group, but cannot write in it."""
        await self._silence(group, uid, 1)

    @method
    async def unsilence(self, group: str, uid: str) -> None:
        await self._silence(group, uid, 0)

    @method
    async def disband(self, group: str) -> None:
        """Nobody can write in the group any more. Its messages stay."""
        await self._nodes.write("/channel/delete", group_channel(group))

    @method
    async def erase(self, group: str) -> ErasureState:
        """Hides the group and its notes, and starts to remove their data. You cannot undo this."""
        try:
            response = await self._nodes.write("/channel/erase", group_channel(group))
        except JindouError as error:
            if error.status != 404:
                raise
            raise JindouError("erasing a group needs release 0.8.0", error.outcome,
                              "needs_upgrade", error.status) from None
        state: ErasureState = response["state"]
        return state

    @method
    async def erasure_state(self, group: str) -> ErasureState:
        response = await self._nodes.read("/channel/erase_status", group_channel(group))
        state: ErasureState = response["state"]
        return state

    async def _silence(self, group: str, uid: str, silenced: int) -> None:
        await self._nodes.write("/channel/silence", {
            **group_channel(group), "member_uid": checked("uid", uid), "silenced": silenced})
