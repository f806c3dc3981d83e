"""The steps of an answer, such as the calls of tools. Each is a further stream of its message."""
from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Literal

from ._arguments import checked, checked_text
from ._encoding import Json

StepState = Literal["running", "done", "failed", "cancelled"]

STEP_PREFIX = "step:"

# A message has at most 256 streams, and its text is one of them.
STEPS_MAX = 255
KEY_BYTES_MAX = 200
TITLE_BYTES_MAX = 1000


@dataclass(frozen=True)
class Step:
    key: str
    title: str
    state: StepState
    """It is "cancelled" if a user has stopped the answer during the step."""
    position: int
    """`text[:position]` is the text of the message before the step."""


def _state_of(status: str, named: object) -> StepState:
    if status == "cancelled":
        return "cancelled"
    if status == "error" or named == "failed":
        return "failed"
    return "done" if status == "closed" or named == "done" else "running"


def steps_of(rows: Iterable[Json], text: str) -> list[Step]:
    """`rows` are the streams in the field "event_meta" of a message."""
    return [
        Step(key=x["event_key"].removeprefix(STEP_PREFIX),
             title=title if isinstance(title := content.get("title"), str) else "",
             state=_state_of(x["status"], content.get("state")),
             position=len(text.encode()[:x.get("text_offset", 0)].decode(errors="replace")))
        for x in rows
        if x["event_key"].startswith(STEP_PREFIX)
        and isinstance(content := x.get("snapshot"), dict) and content.get("kind") == "step"]


def _checked_short(name: str, value: object, bytes_max: int) -> str:
    text = checked(name, value)
    if len(text.encode()) > bytes_max:
        raise ValueError(f"{name} has at most {bytes_max} bytes")
    return text


class Steps:
    """The steps of a stream that is being written."""

    def __init__(self, stored: Iterable[Step]) -> None:
        self._by_key = {x.key: x for x in stored}
        # For each key, the step as the node has it.
        self._sent = dict(self._by_key)

    def set(self, key: str, title: str | None, state: StepState, position: int) -> None:
        """A new step begins at `position`. One that has ended stays as it is."""
        old = self._by_key.get(_checked_short("key", key, KEY_BYTES_MAX))
        title = _checked_short("title", old.title if old and title is None else title,
                               TITLE_BYTES_MAX)
        if checked_text("state", state) not in ("running", "done", "failed"):
            raise ValueError("state must be running, done or failed")
        if not old and len(self._by_key) >= STEPS_MAX:
            raise ValueError(f"a stream has at most {STEPS_MAX} steps")
        if not old or old.state == "running":
            self._by_key[key] = Step(key, title, state, old.position if old else position)

    def end_all(self, state: StepState) -> None:
        self._by_key = {key: replace(x, state=state) if x.state == "running" else x
                        for key, x in self._by_key.items()}

    def unsent(self) -> list[Step]:
        """The steps that the node lacks or has in an older state, in the order of their start."""
        return [x for x in self._by_key.values() if x is not self._sent.get(x.key)]

    def has_begun(self, step: Step) -> bool:
        return step.key in self._sent

    def mark_sent(self, step: Step) -> None:
        self._sent[step.key] = step
