"""The fixtures for pytest, which finds them in the installed package. Nothing else imports this."""
from collections.abc import Iterator

import pytest

from .testing import ThrowAwayNode, start_node


@pytest.fixture
def jindou_flags() -> list[str]:
    """Override this fixture to give `jindou_node` further options."""
    return []


@pytest.fixture
def jindou_node(jindou_flags: list[str]) -> Iterator[ThrowAwayNode]:
    """An empty node for one test. Its `chat` is a client."""
    with start_node(flags=jindou_flags) as node:
        yield node
