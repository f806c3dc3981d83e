from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from ._arguments import check_can_log_in, checked, optional_flag, uids_in
from ._channels import group_channel
from ._encoding import Json
from ._errors import JindouError
from ._members import change_members, read_members
from ._modes import Mode, method
from ._profiles import Profile, differences, profile_fields_of, read_profile, write_profile
from ._transport import Call, Subject

MEMBER, OWNER, ADMIN = 0, 1, 2
ADMINS_MAX = 100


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


@dataclass(frozen=True)
class _Wanted:
    """The checked arguments of `set`."""

    profile: Json
    settings: Json
    members: list[str] | None
    admins: list[str] | None
    owner: str | None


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


async def _write_group(call: Call, channel: Json, wanted: _Wanted) -> bool:
    """Reads the group, and writes what differs. Returns False if it must begin again."""
    owners = [wanted.owner] if wanted.owner else []
    uids = dict.fromkeys([*(wanted.members or []), *(wanted.admins or []), *owners])
    row = await read_profile(call, channel)
    if row["disband"]:
        raise JindouError("the group is disbanded", "final", "channel_disbanded")
    present: dict[str, None] = {}
    if wanted.members is not None or uids:
        present = dict.fromkeys(await read_members(call, channel))
    added = [x for x in uids if x not in present]
    check_can_log_in(added)

    if row.get("exists") == 0:
        await call.write("/channel", channel)
    # The name comes before the settings, so that no system line calls a new group renamed.
    await write_profile(call, channel, row, wanted.profile)
    # The settings come before the members, so that nobody can write in a new read-only group.
    if settings := differences(row, wanted.settings):
        await call.write("/channel/settings", {**channel, **settings})
    await change_members(call, "add", channel, added)
    if not await _write_roles(call, channel, row, wanted):
        return False
    if wanted.members is not None:
        await change_members(call, "remove", channel, [x for x in present if x not in uids])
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
        system_lines: bool | None = None,
    ) -> bool:
        """Creates or changes a group, and returns True if it has written anything.

        It writes only what differs, so you can call it at each page view. An argument that you
        omit stays as it is. All flags are off in a new group.

        With `members`, everybody else is removed, except `admins` and `owner` of the same call,
        who become members too. With `admins`, every other administrator becomes a plain member.
        A group needs no owner, and "" takes that role away.
        """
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
            owner=owner if owner in (None, "") else checked("owner", owner))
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
                read_only=row.get("read_only") == 1, disbanded=row["disband"] == 1, raw=row)

    @method
    async def add(self, group: str, members: Iterable[str]) -> None:
        channel, uids = group_channel(group), uids_in("members", members)
        check_can_log_in(uids)
        async with Call(self._nodes) as call:
            await change_members(call, "add", channel, uids)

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

    async def _silence(self, group: str, uid: str, silenced: int) -> None:
        await self._nodes.write("/channel/silence", {
            **group_channel(group), "member_uid": checked("uid", uid), "silenced": silenced})
