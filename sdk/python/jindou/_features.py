"""Asks the cluster what it can do."""
from typing import Literal

from ._errors import JindouError
from ._transport import Call

Feature = Literal["card_versions", "cards", "lines", "once", "pressable_by", "stream_stop",
                  "team_inbox", "threads"]

NEEDS: dict[Feature, str] = {
    "card_versions": "keep_presses=False needs release 0.9.0 and `upgrade finalize`",
    "cards": "buttons need release 0.8.0, `upgrade finalize`, and 1200 in "
             "moderation.reserved-types",
    "lines": "a line to one user needs release 0.8.0, `upgrade finalize`, and 1100 in "
             "moderation.reserved-types",
    "once": "idempotency_key and keep_unread need release 0.7.0 and `upgrade finalize`",
    "pressable_by": "pressable_by needs release 0.10.0 and `upgrade finalize`",
    "stream_stop": "stoppable_by needs release 0.8.0 and `upgrade finalize`",
    "team_inbox": "unread needs release 0.9.0 and `upgrade finalize`",
    "threads": "threads need release 0.8.0 and `upgrade finalize`",
}


async def has_feature(call: Call, name: Feature) -> bool:
    """Only a missing feature is asked for again, because an upgrade can add it."""
    if name not in call.nodes.features:
        try:
            found = await call.read("/features", {})
            call.nodes.features.update([x for x in NEEDS if found.get(x) == 1])
        except JindouError as error:
            if error.status != 404:
                raise
    return name in call.nodes.features


async def need_feature(call: Call, name: Feature) -> None:
    """Without this check, a node would accept the request and ignore what it does not know."""
    if not await has_feature(call, name):
        raise JindouError(NEEDS[name], "final", "needs_upgrade")
