"""Checks the arguments of callers, which often come from a form or a database without types.

`None` always means that the caller has omitted an argument.
"""
import inspect
import json
import math
import numbers
import re
from collections.abc import Iterable, Mapping
from typing import Any

from ._encoding import Json

GUEST_GROUPS_MAX = 20
LABELS_MAX = 10
LABEL_BYTES_MAX = 64
NOT_IN_LABEL = r"[\s\ufeff\x00-\x1f\x7f-\x9f]"
UID_BYTES_MAX = 1024


def checked_text(name: str, value: object) -> str:
    if not isinstance(value, str):
        raise TypeError(f"{name} must be a string")
    return value


def optional_text(name: str, value: object) -> str | None:
    return None if value is None else checked_text(name, value)


def checked(name: str, value: object) -> str:
    """The node takes a missing name for its default, such as the system, so none may be missing."""
    text = checked_text(name, value)
    if not text.strip():
        raise ValueError(f"{name} must not be empty")
    # UTF-8 would give different ids the same bytes.
    if re.search("[\ud800-\udfff]", text):
        raise ValueError(f"{name} must be valid Unicode")
    return text


def optional_object(name: str, value: object) -> Json | None:
    if value is None:
        return None
    if not isinstance(value, Mapping):
        raise TypeError(f"{name} must be a dict")
    return dict(value)


def optional_flag(name: str, value: object) -> int | None:
    """Returns 0 or 1, which is how the node shows a flag."""
    if value is None:
        return None
    if value not in (0, 1):
        raise TypeError(f"{name} must be True or False")
    return int(value == 1)


def number_or(default: float, name: str, value: object) -> float:
    if value is None:
        return default
    if isinstance(value, bool) or not isinstance(value, numbers.Real) or not math.isfinite(value):
        raise TypeError(f"{name} must be a number")
    return float(value)


def count_or(default: float, name: str, value: object) -> float:
    """Returns an `int`, or `math.inf`, which is the usual way to say "no limit"."""
    if value is None or value == math.inf:
        return default
    number = number_or(default, name, value)
    if number < 0 or not number.is_integer():
        raise ValueError(f"{name} must be a whole number that is not negative")
    return int(number)


def _items_of(name: str, values: object) -> list[object] | None:
    """Returns None if `values` is not a list."""
    if isinstance(values, (str, bytes, bytearray)) or not isinstance(values, Iterable):
        return None
    # It would count as an empty list, so a retry or the next call of a loop would remove all users.
    if inspect.isgenerator(values) and inspect.getgeneratorstate(values) == inspect.GEN_CLOSED:
        raise ValueError(f"{name} is an iterator that was already used. Give a list")
    return list(values)


def read_once(**lists: Any) -> list[Any]:
    """Returns the lists of one call. An iterator that is given for several of them fills each."""
    items: dict[int, list[object] | None] = {}
    for name, values in lists.items():
        if id(values) not in items:
            items[id(values)] = _items_of(name, values)
    return [x if items[id(x)] is None else items[id(x)] for x in lists.values()]


def _names_in(kind: str, name: str, values: object) -> list[str]:
    if (items := _items_of(name, values)) is None:
        raise TypeError(f"{name} must be a list of {kind}s")
    return list(dict.fromkeys(checked(f"each {kind} in {name}", x) for x in items))


def uids_in(name: str, values: object) -> list[str]:
    return _names_in("uid", name, values)


def guest_groups_in(values: object) -> list[str]:
    ids = _names_in("id", "groups", values)
    if not 0 < len(ids) <= GUEST_GROUPS_MAX:
        raise ValueError(f"groups must have 1 to {GUEST_GROUPS_MAX} ids")
    return ids


def labels_in(values: object) -> list[str]:
    labels = _names_in("label", "labels", values)
    for label in labels:
        if re.search(NOT_IN_LABEL, label) or len(label.encode()) > LABEL_BYTES_MAX:
            raise ValueError(
                f"{json.dumps(label[:100], ensure_ascii=False)} is no label: a label has at most "
                f"{LABEL_BYTES_MAX} bytes, without white space and control characters")
    if len(labels) > LABELS_MAX:
        raise ValueError(f"a group has at most {LABELS_MAX} labels")
    return labels


def is_never_stored(uid: str) -> bool:
    return "\0" in uid or len(uid.encode()) > UID_BYTES_MAX


def check_can_log_in(uids: Iterable[str]) -> None:
    """The node would store such a member, who could then never log in."""
    for uid in uids:
        if re.search("[@#&]", uid):
            rule = "cannot contain @, # or &"
        elif re.search("[\x00-\x1f\x7f-\x9f]", uid):
            rule = "cannot contain control characters"
        elif uid.endswith("____cmd"):
            rule = "cannot end in ____cmd"
        elif len(uid.encode()) > UID_BYTES_MAX:
            rule = f"has at most {UID_BYTES_MAX} bytes"
        else:
            continue
        raise ValueError(f"{json.dumps(uid[:100], ensure_ascii=False)} cannot log in: a uid {rule}")


def optional_seconds(name: str, value: object) -> int | None:
    if value == math.inf:
        raise ValueError(f"{name} must be a number of seconds")
    return None if value is None else int(count_or(0, name, value))
