import math
import re
import time
import uuid
from collections.abc import AsyncIterator, Iterable, Mapping, Sequence
from typing import Any, Self

from ._arguments import (check_can_log_in, checked, checked_text, count_or, guest_groups_in,
                         number_or, optional_flag, optional_object, optional_text, uids_in)
from ._channels import SYSTEM_UID, address_of, reader_of
from ._encoding import Json, secret_in, sign_jwt
from ._files import Files
from ._groups import Groups
from ._invites import Invites
from ._late_writes import is_harmless_if_late
from ._messages import PAGE_SIZE, Message, check_message, message_of
from ._modes import Async, Mode, Part, Sync, iterator, method
from ._payloads import Buttons, fields_of, line_of, payload_of
from ._polls import PollTotals
from ._replies import Choice, choice_of, thread_of
from ._sending import Outgoing, parent_of
from ._stored import Stored
from ._stream import Stream
from ._transport import Call, Kind, Nodes, timeout_or
from ._users import Contacts, Users
from ._webhooks import Webhooks

TIMEOUT = 20
EXPIRES_IN = 3600


def _each(value: object) -> list[object]:
    return list(value) if isinstance(value, Iterable) and not isinstance(value, str) else [value]


async def _read_page(nodes: Nodes, fixed: Json, start: float, size: float) -> Json:
    page: Json = await nodes.read(
        "/channel/messagesync", {**fixed, "start_message_seq": start, "limit": size})
    return page


class Client[M: Mode](Part[M]):
    _mode_class: type[M]

    def __init__(self, url: str | Sequence[str], *, token: str | None = None,
                 jwt_secret: str | None = None, webhook_secret: str | Sequence[str] | None = None,
                 timeout: float = TIMEOUT) -> None:
        """`url` is the address of the manager API, or those of several nodes of one cluster.

        Each secret can also be the whole content of its file. While you change `webhook_secret`,
        give the old and the new one. `timeout` is how many seconds a call can take with all its
        retries.
        """
        self._mode = mode = self._mode_class()
        urls = [checked_text("url", x) for x in _each(url)]
        self._nodes = nodes = Nodes(mode, urls, secret_in("token", token),
                                    timeout_or(TIMEOUT, timeout))
        self._jwt_secret = secret_in("jwt_secret", jwt_secret)
        secrets = [y for x in _each(webhook_secret) if (y := secret_in("webhook_secret", x))]
        self.users: Users[M] = Users(mode, nodes)
        self.contacts: Contacts[M] = Contacts(mode, nodes)
        self.groups: Groups[M] = Groups(mode, nodes)
        self.invites: Invites[M] = Invites(mode, nodes)
        self.files: Files[M] = Files(mode, nodes)
        self.webhooks: Webhooks[M] = Webhooks(mode, secrets)

    def __repr__(self) -> str:
        return f"{type(self).__name__}({self._nodes.urls})"

    def token(self, uid: str, *, name: str | None = None, picture: str | None = None,
              expires_in: float = EXPIRES_IN, claims: Mapping[str, Any] | None = None) -> str:
        """Signs a token with which the user can log in. It makes no request.

        `name` and `picture` update the profile at the login. `expires_in` is in seconds. `claims`
        adds further claims, such as "iss" and "aud".
        """
        check_can_log_in([checked("uid", uid)])
        profile = {x: y for x, y in (("name", name), ("picture", picture))
                   if optional_text(x, y) is not None}
        return self._sign(
            {**profile, **(optional_object("claims", claims) or {}), "sub": uid}, expires_in)

    def guest_token(self, groups: Iterable[str], *, expires_in: float = EXPIRES_IN,
                    claims: Mapping[str, Any] | None = None) -> str:
        """Signs a token for a guest, who can only watch these public groups."""
        return self._sign({**(optional_object("claims", claims) or {}),
                           "sub": f"guest#{uuid.uuid4()}", "guest_of": guest_groups_in(groups)},
                          expires_in)

    def _sign(self, claims: Mapping[str, Any], expires_in: float) -> str:
        if not self._jwt_secret:
            raise TypeError("tokens need the argument jwt_secret")
        now = int(time.time())
        return sign_jwt(self._jwt_secret, {
            **claims, "iat": now,
            "exp": now + math.ceil(number_or(EXPIRES_IN, "expires_in", expires_in))})

    @method
    async def send(self, *, group: str | None = None, to: str | None = None,
                   sender: str | None = None, text: str | None = None,
                   payload: Mapping[str, Any] | None = None, idempotency_key: str | None = None,
                   red_dot: bool = True, keep_unread: bool = False, buttons: Buttons | None = None,
                   title: str | None = None, reply_to: Message | str | None = None,
                   pressable_by: Iterable[str] | None = None,
                   poll: Mapping[str, Any] | None = None) -> str:
        """Stores and delivers a message, and returns its id.

        It goes to a `group`, or from `sender` `to` one user. In a group, the system can send.
        With a `text`, `payload` adds fields to it. `reply_to` is a message of the same chat, or
        its id. The new message quotes it, and joins its thread.

        Up to 10 `buttons` make the message a card, which can have a `title`. Each button has a
        "label", and either an "id" or a "url". Only the users in `pressable_by` may answer it, if
        you give that list. All readers of the chat can see the list.

        `poll` makes the message a poll, whose question is `text`. It has 2 to 10 "options", and
        can have "multiple", "anonymous" and the datetime "closes_at". A poll cannot be edited.

        A message with the same chat, sender, `idempotency_key` and content is stored once.
        Without `red_dot`, it causes no push notification and no reminder. `keep_unread` leaves
        the sender's own unread messages unread. Use it for automatic replies.
        """
        fields = fields_of(text, buttons, title, pressable_by)
        return await Outgoing(
            address_of(group, to, sender), payload_of(payload, fields, poll),
            idempotency_key, red_dot, keep_unread, feature=None if buttons is None else "cards",
            parent=parent_of(reply_to, group, to, sender)).send(self._nodes)

    @method
    async def send_line(self, *, group: str | None = None, to: str | None = None,
                        sender: str | None = None, text: str, unread: bool = False,
                        idempotency_key: str | None = None) -> str:
        """Sends a status line, which clients draw without a bubble, and returns its id.

        With `unread`, it counts as an unread message. It never causes a push notification.
        """
        is_group = group is not None
        if is_group and sender is not None:
            raise TypeError("a line in a group has no sender")
        # The sender only names the chat, and has not read it.
        return await Outgoing(
            address_of(group, to, sender), line_of(text), idempotency_key,
            red_dot=optional_flag("unread", unread) == 1, keep_unread=not is_group,
            feature=None if is_group else "lines").send(self._nodes)

    def stream(self, *, group: str | None = None, to: str | None = None, sender: str | None = None,
               idempotency_key: str | None = None, red_dot: bool = True, keep_unread: bool = False,
               reply_to: Message | str | None = None, stoppable_by: Iterable[str] | None = None,
               payload: Mapping[str, Any] | None = None) -> Stream[M]:
        """Returns a message whose text you write piece by piece. Use it in a `with` block.

        The users in `stoppable_by` may stop it. All members of the chat can read that list.
        `payload` adds fields to the message, such as "mention".
        """
        # With an idempotency key, the same users in another order must give the same content.
        uids = [] if stoppable_by is None else sorted(uids_in("stoppable_by", stoppable_by))
        whole = payload_of(payload, {"content": "", **({"stoppable_by": uids} if uids else {})})
        return Stream(self._mode, self._nodes, Outgoing(
            address_of(group, to, sender), whole, idempotency_key, red_dot, keep_unread,
            parent=parent_of(reply_to, group, to, sender), is_stream=True))

    def resume_stream(self, message: Message) -> Stream[M]:
        """Continues a message of the history that is still `streaming`, as after a crash."""
        check_message(message)
        if not message.streaming:
            raise ValueError("the message has no open stream")
        return Stream(self._mode, self._nodes, message)

    @iterator
    async def history(self, *, group: str | None = None, between: Sequence[str] | None = None,
                      after: int = 0, before: int | None = None, newest_first: bool = False,
                      limit: int | None = None) -> AsyncIterator[Message]:
        """Reads the messages of a `group`, or those `between` two users, oldest first.

        `after` and `before` are values of `seq`, and are not included. Each page is loaded when
        the loop reaches it.
        """
        newest_first = optional_flag("newest_first", newest_first) == 1
        # This call needs a reader also for a group.
        reader = {"login_uid": SYSTEM_UID, **reader_of(group, between)}
        # Tombstones are read too, so that each page says where the next one begins.
        fixed = {**reader, "include_deleted": 1, "include_event_meta": 1, "peer_channel_id": 0,
                 "pull_mode": int(not newest_first)}
        start, end = count_or(0, "after", after), count_or(math.inf, "before", before)
        left = count_or(math.inf, "limit", limit)
        # The node counts a page back from its start, even if that is beyond the newest message.
        if newest_first and end != math.inf:
            last = (await _read_page(self._nodes, fixed, 0, 1))["messages"]
            end = min(end, last[0]["message_seq"] + 1 if last else 0)
        while left > 0 and start + 1 < end:
            newest = 0 if end == math.inf else end - 1
            page = await _read_page(self._nodes, fixed, newest if newest_first else start + 1,
                                    min(left, PAGE_SIZE))
            for row in reversed(page["messages"]) if newest_first else page["messages"]:
                seq = row["message_seq"]
                if not start < seq < end:
                    return
                start, end = (start, seq) if newest_first else (seq, end)
                if not row.get("is_deleted"):
                    left -= 1
                    yield message_of(row)
            if not page["more"] or not page["messages"]:
                return

    @iterator
    async def thread(self, message: Message | str, *, group: str | None = None,
                     between: Sequence[str] | None = None) -> AsyncIterator[Message]:
        """Reads the thread that has this message: its root, and then its replies, oldest first."""
        async for one in thread_of(self._nodes, Stored(message, group, between)):
            yield one

    @method
    async def choice(self, message: Message) -> Choice | None:
        """Checks a press against the stored card. An outdated or forged one gives None."""
        return await choice_of(self._nodes, message)

    @method
    async def edit(self, message: Message | str, *, group: str | None = None,
                   between: Sequence[str] | None = None, text: str | None = None,
                   payload: Mapping[str, Any] | None = None, buttons: Buttons | None = None,
                   title: str | None = None, keep_presses: bool | None = None,
                   pressable_by: Iterable[str] | None = None) -> None:
        """Changes the given fields of a message. An id needs `group` or `between`.

        The other fields stay, unless `payload` has a "type". `buttons=[]` closes a card.

        By default, a new text, title, payload or link ends all presses of a card, and a new label
        ends those of its button. `keep_presses=True` keeps the presses of the buttons that stay,
        and `False` ends all presses.
        """
        await Stored(message, group, between).edit(
            self._nodes, optional_object("payload", payload),
            fields_of(text, buttons, title, pressable_by),
            optional_flag("keep_presses", keep_presses))

    @method
    async def recall(self, message: Message | str, *, group: str | None = None,
                     between: Sequence[str] | None = None) -> None:
        """Removes a message for all users. It also succeeds if the chat has no such message."""
        await Stored(message, group, between).recall(self._nodes)

    @method
    async def pin(self, message: Message | str, *, group: str | None = None,
                  between: Sequence[str] | None = None) -> None:
        """Pins a message for all users of its chat."""
        await Stored(message, group, between).pin(self._nodes, True)

    @method
    async def unpin(self, message: Message | str, *, group: str | None = None,
                    between: Sequence[str] | None = None) -> None:
        """Removes the pin of a message. It also succeeds if there is none."""
        await Stored(message, group, between).pin(self._nodes, False)

    @method
    async def poll(self, message: Message | str, *, group: str | None = None,
                   between: Sequence[str] | None = None) -> PollTotals | None:
        """Reads the present totals of a poll. It gives None for another message."""
        return await Stored(message, group, between).poll(self._nodes)

    @method
    async def close_poll(self, message: Message | str, *, group: str | None = None,
                         between: Sequence[str] | None = None) -> PollTotals:
        """Ends a poll, and returns its result. It also succeeds if the poll is closed."""
        return await Stored(message, group, between).close_poll(self._nodes)

    @method
    async def call(self, path: str, body: Mapping[str, Any] | Sequence[Any] | None = None, *,
                   repeatable: bool = False, timeout: float | None = None) -> Any:
        """Makes any call of the manager API, and returns its JSON: POST with a body, else GET.

        `repeatable` says that the call may arrive twice, so it is also retried if its result is
        unknown.
        """
        if not re.fullmatch(r"/\S*", checked_text("path", path)):
            raise ValueError("path must begin with /, and have no spaces")
        if not isinstance(body, list | tuple):
            body = optional_object("body", body)
        kind: Kind = "single"
        if optional_flag("repeatable", repeatable):
            kind = "harmless" if is_harmless_if_late(path) else "repeatable"
        async with Call(self._nodes, timeout=timeout) as call:
            return await call.request("read" if body is None else kind, path, body)

    @method
    async def close(self) -> None:
        """Closes the idle connections. A `with` block does that at its end."""
        await self._mode.close()


class Jindou(Client[Sync]):
    """Controls a node or a cluster of jindou through its manager API. Threads can share it."""

    _mode_class = Sync

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class AsyncJindou(Client[Async]):
    """The same as `Jindou`, for asyncio."""

    _mode_class = Async

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()
