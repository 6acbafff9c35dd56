"""The members in docs/state-reference.md are those of the code."""

from __future__ import annotations

import re

from node import Reminders
from node.persistence.actor import StoredActor
from tests.docs.pages import section

PAGE = "docs/state-reference.md"


def test_every_public_member_is_listed():
    actor = section(PAGE, "Reference")
    timers = section("docs/state.md", "Reminders") + section(PAGE, "Schedules")
    for cls, listed in (
        (StoredActor, re.findall(r"`(\w+)(?:\(\))?`", actor)),
        (Reminders, re.findall(r"(?m)(?:^\| `|`self\.reminders\.)(\w+)", timers)),
    ):
        assert {name for name in vars(cls) if name[0] != "_"} <= set(listed)
