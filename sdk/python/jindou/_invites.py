import builtins
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Literal

from ._arguments import checked, optional_flag, optional_seconds
from ._channels import group_channel
from ._encoding import Json
from ._modes import Mode, method
from ._transport import Subject

InviteState = Literal["invited", "requested", "member"]
"""The state "requested" means that the user waits for an approval."""


@dataclass(frozen=True)
class Invite:
    token: str = field(repr=False)
    """Put it into the address of your page. Everybody who has it can use the link."""
    expires_at: datetime
    needs_approval: bool
    made_by: str | None
    """It is None if your back end has made the link."""


@dataclass(frozen=True)
class InvitePreview:
    group: str
    name: str
    picture: str
    """The address of the group's picture. It can be empty."""
    member_count: int
    needs_approval: bool
    state: InviteState


def _invite_of(x: Json) -> Invite:
    return Invite(x["token"], datetime.fromtimestamp(x["expires_at"], UTC),
                  x["needs_approval"] == 1, x["made_by"] or None)


def _checked_token(token: object) -> str:
    """A token can be longer than an id."""
    if not isinstance(token, str) or not token:
        raise TypeError("token must be a string")
    return token


class Invites[M: Mode](Subject[M]):
    """The links that let users join a group."""

    @method
    async def create(self, group: str, *, expires_in: int | None = None,
                     needs_approval: bool | None = None) -> Invite:
        """`expires_in` is in seconds: 7 days by default, and at most a year.

        With `needs_approval`, users can only ask to join. A group has at most 20 links. The same
        call within a minute returns the same link.
        """
        fields = {"expires_in": optional_seconds("expires_in", expires_in),
                  "needs_approval": optional_flag("needs_approval", needs_approval)}
        return _invite_of(await self._nodes.write("/channel/invite_add", {
            **group_channel(group), **{x: y for x, y in fields.items() if y is not None}}))

    @method
    async def revoke(self, group: str, token: str) -> None:
        """Also deletes the requests that wait because of this link."""
        await self._nodes.write("/channel/invite_remove",
                                {**group_channel(group), "token": _checked_token(token)})

    @method
    async def list(self, group: str) -> builtins.list[Invite]:
        response = await self._nodes.read("/channel/invites", group_channel(group))
        return [_invite_of(x) for x in response["invites"]]

    @method
    async def requests(self, group: str) -> builtins.list[str]:
        """Returns the 100 users who have waited longest for an approval."""
        response = await self._nodes.read("/channel/invites", group_channel(group))
        return [x["uid"] for x in response["requests"]]

    @method
    async def approve(self, group: str, uid: str) -> None:
        await self._answer(group, uid, 1)

    @method
    async def decline(self, group: str, uid: str) -> None:
        """The user cannot use the links of the group for 30 days."""
        await self._answer(group, uid, 0)

    @method
    async def preview(self, token: str, uid: str | None = None) -> InvitePreview:
        """Fails with "invite_not_found" if the link does not work, or with "barred"."""
        user = {} if uid is None else {"login_uid": checked("uid", uid)}
        x = await self._nodes.read("/invite/preview", {"token": _checked_token(token), **user})
        return InvitePreview(x["channel_id"], x["name"], x.get("logo_url", x["logo"]),
                             x["member_count"], x["needs_approval"] == 1, x["state"])

    @method
    async def accept(self, token: str, uid: str) -> InviteState:
        """Lets the user join, or ask to join. It fails like `preview`."""
        response = await self._nodes.write("/invite/join", {
            "token": _checked_token(token), "login_uid": checked("uid", uid)})
        state: InviteState = response["state"]
        return state

    async def _answer(self, group: str, uid: str, approved: int) -> None:
        await self._nodes.write("/channel/request_answer", {
            **group_channel(group), "member_uid": checked("uid", uid), "approved": approved})
