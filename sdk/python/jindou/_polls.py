"""Builds the payload of a poll, and reads its totals."""
import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from ._arguments import checked, optional_flag
from ._encoding import Json

LABEL_LENGTH_MAX = 80
POLL_KEYS = ("options", "multiple", "anonymous", "closes_at")


@dataclass(frozen=True)
class PollTotals:
    counts: list[int]
    """The votes of each option. It is empty while an anonymous poll is open."""
    voters: int
    closed: bool


@dataclass(frozen=True)
class PollResult(PollTotals):
    """A poll has closed."""

    id: str
    """The id of its message."""
    group: str | None
    """None in other channel types."""


def checked_label(name: str, value: object) -> str:
    label = checked(name, value)
    if len(label) > LABEL_LENGTH_MAX:
        raise ValueError(f"{name} has more than {LABEL_LENGTH_MAX} characters")
    return label


def checked_poll(fields: object) -> Json:
    """With `node.v2-rules`, the node would store an invalid poll as a plain text."""
    if not isinstance(fields, Mapping):
        raise TypeError("poll must be a dict")
    if unknown := [x for x in fields if x not in POLL_KEYS]:
        raise TypeError(f"unknown option {unknown[0]}. It can be: {', '.join(POLL_KEYS)}")
    options, end = fields.get("options"), fields.get("closes_at")
    if isinstance(options, str) or not isinstance(options, Sequence) or not 2 <= len(options) <= 10:
        raise ValueError("a poll needs a list of 2 to 10 options")
    if end is not None and not (isinstance(end, datetime) and 0 < end.timestamp() < 2 ** 32 - 1):
        raise ValueError("closes_at must be a datetime between 1970 and 2106")
    return {"options": [checked_label(f"options[{at}]", x) for at, x in enumerate(options)],
            **{x: optional_flag(x, fields.get(x)) == 1 for x in ("multiple", "anonymous")},
            **({} if end is None else {"closes_at": math.ceil(end.timestamp())})}


def totals_of(row: Json) -> PollTotals:
    return PollTotals(row["counts"], row["voters"], row["closed"] == 1)
