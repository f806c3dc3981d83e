"""Asks the cluster what it can do."""
from typing import Literal

from ._errors import JindouError
from ._transport import Call

type Feature = Literal["cards", "lines"]

NEEDS: dict[Feature, str] = {
    "cards": "buttons need 1200 in moderation.reserved-types",
    "lines": "a line to one user needs 1100 in moderation.reserved-types",
}


async def need_feature(call: Call, name: Feature) -> None:
    """Without this check, a node would store a message that clients do not trust.

    Only a missing feature is asked for again, because the operator can add it.
    """
    if name in call.nodes.features:
        return
    if (await call.read("/features", {})).get(name) != 1:
        raise JindouError(NEEDS[name], "final", "needs_option")
    call.nodes.features.add(name)
