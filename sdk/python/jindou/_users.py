import time
from collections.abc import AsyncIterator, Mapping
from typing import Any, Literal
from urllib.parse import quote

from ._arguments import check_can_log_in, checked, count_or, optional_flag, optional_text
from ._channels import PERSON, user_channel
from ._encoding import Json
from ._listing import list_ids
from ._modes import Mode, iterator, method
from ._profiles import Profile, profile_fields_of, read_profile, write_profile
from ._transport import Call, Subject

# "hiding": reads can still return data. "erasing": they cannot, but the data can be in files.
# "done": it has left the files too. "none": the node knows no such erasure.
ErasureState = Literal["none", "hiding", "erasing", "done"]


class Users[M: Mode](Subject[M]):
    @method
    async def set(self, uid: str, *, name: str | None = None, picture: str | None = None,
                  extra: Mapping[str, Any] | None = None) -> bool:
        """Changes the given fields of a profile. It returns True if one of them was different."""
        channel, fields = user_channel(uid), profile_fields_of(name, picture, extra)
        async with Call(self._nodes) as call:
            await write_profile(call, channel, await read_profile(call, channel), fields)
            return call.has_written

    @method
    async def get(self, uid: str) -> Profile:
        """The profile of an unknown user is empty."""
        channel = user_channel(uid)
        async with Call(self._nodes) as call:
            row = await read_profile(call, channel)
        return Profile(name=row["name"], picture=row["logo"], extra=row["extra"])

    @iterator
    def list(self, prefix: str) -> AsyncIterator[str]:
        """Iterates over the uids that begin with `prefix`, and of which the node has data."""
        return list_ids(self._nodes, "/user/list", "uids", prefix)

    @method
    async def ban(self, uid: str) -> None:
        """Closes the user's connections, and rejects further logins."""
        await self._change("/channel/flags", uid, ban=1)

    @method
    async def unban(self, uid: str) -> None:
        """It also lifts the ban of an erased user."""
        await self._change("/channel/flags", uid, ban=0)

    @method
    async def silence(self, uid: str) -> None:
        """The user can still log in and read, but cannot write anywhere."""
        await self._change("/channel/flags", uid, send_ban=1)

    @method
    async def unsilence(self, uid: str) -> None:
        await self._change("/channel/flags", uid, send_ban=0)

    @method
    async def block(self, uid: str, other: str) -> None:
        """`other` can no longer write to `uid` in their one-to-one chat."""
        await self._change("/channel/blacklist_add", uid, uids=[checked("other", other)])

    @method
    async def unblock(self, uid: str, other: str) -> None:
        await self._change("/channel/blacklist_remove", uid, uids=[checked("other", other)])

    @method
    async def log_out(self, uid: str, *, device_id: str | None = None,
                      session_id: int | None = None, reason: str | None = None,
                      reason_code: int | None = None) -> None:
        """Closes all connections of the user, and revokes the tokens that were signed until now.

        With `device_id`, the other devices return with a new token. `session_id` closes only that
        session, and revokes nothing. `reason` and `reason_code` are those of the DISCONNECT.
        """
        fields: Json = {"device_flag": -1, "reason": optional_text("reason", reason) or "",
                        "reason_code": count_or(0, "reason_code", reason_code)}
        if device_id is not None:
            fields["device_id"] = checked("device_id", device_id)
        if session_id is None:
            await self._revoke("/user/device_quit", uid, **fields)
            return
        fields["session_id"] = count_or(0, "session_id", session_id)
        # The node takes 0 for an absent id, and would log out all devices.
        if fields["session_id"] == 0:
            raise ValueError("session_id names no session")
        await self._nodes.write("/user/device_quit", {"uid": checked("uid", uid), **fields})

    @method
    async def erase(self, uid: str, *, keep_ban: bool = True,
                    keep_reports: bool = False) -> ErasureState:
        """Logs the user out, and starts to remove all data of the user. You cannot undo this.

        A banned user stays banned until `unban`, unless `keep_ban` is false. With `keep_reports`,
        open reports about the user keep their evidence.
        """
        state: ErasureState = (await self._revoke(
            "/user/erase", uid, keep_ban=int(optional_flag("keep_ban", keep_ban) != 0),
            keep_reports=optional_flag("keep_reports", keep_reports) or 0))["state"]
        return state

    @method
    async def erasure_state(self, uid: str) -> ErasureState:
        body = {"uid": checked("uid", uid)}
        state: ErasureState = (await self._nodes.read("/user/erase_status", body))["state"]
        return state

    async def _change(self, path: str, uid: str, **fields: object) -> None:
        await self._nodes.write(path, {**user_channel(uid), **fields})

    async def _revoke(self, path: str, uid: str, **fields: object) -> Any:
        body: Json = {"uid": checked("uid", uid), **fields}
        # A node revokes only the tokens of earlier seconds, so this waits for the next second.
        await self._mode.sleep(1.001 - time.time() % 1)
        return await self._nodes.write(path, body)


class Contacts[M: Mode](Subject[M]):
    """Who may write to whom in a closed service. In any other service, everybody may."""

    @method
    async def add(self, uid: str, other: str) -> None:
        """Lets two users write to each other."""
        check_can_log_in([checked("uid", uid), checked("other", other)])
        await self._change("add", uid, other)

    @method
    async def remove(self, uid: str, other: str) -> None:
        await self._change("remove", uid, other)

    @method
    async def get(self, uid: str) -> list[str]:
        """Returns the users who may write to `uid`."""
        query = f"channel_type={PERSON}&channel_id={quote(checked('uid', uid), safe='')}"
        return [x["uid"] for x in await self._nodes.read(f"/channel/whitelist?{query}")]

    async def _change(self, verb: str, uid: str, other: str) -> None:
        first, second = user_channel(uid), user_channel(other)
        async with Call(self._nodes) as call:
            await call.write(f"/channel/whitelist_{verb}", {**first, "uids": [other]})
            await call.write(f"/channel/whitelist_{verb}", {**second, "uids": [uid]})
