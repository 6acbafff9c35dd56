"""The limits and members in docs/state-reference.md are those of the code."""

from __future__ import annotations

import re

from node import Reminders
from node.actors.calls import outcomes
from node.persistence import service
from node.persistence.actor import StoredActor
from node.persistence.commits import queue as commits
from node.persistence.commits import transaction
from node.persistence.receipts import keys as receipts
from node.persistence.receipts import known_keys
from node.persistence.state.maps import contents
from node.persistence.work import reminders
from tests.docs.pages import section

PAGE = "docs/state-reference.md"


def test_the_limits_are_those_of_the_code():
    tables = section(PAGE, "Limits") + section(
        "docs/internals/persistence.md", "Limits of a member"
    )
    assert re.findall(r"(?m)^\| [^|]+ \| (\d[^|]*) \|", tables) == [
        f"{transaction.COMMIT_BYTES_MAX >> 20} MiB",
        f"{contents.START_BYTES_MAX >> 20} MiB",
        f"{reminders.REMINDERS_MAX:,}",
        *{f"{n} characters" for n in (receipts.KEY_MAX, reminders.KEY_MAX, service.ID_MAX)},
        f"{commits.STREAM_CHANGES_MAX:,} messages or {commits.STREAM_BYTES_MAX >> 20} MiB",
        f"{commits.PENDING_BYTES_MAX >> 20} MiB",
        f"{outcomes.BYTES_MAX >> 20} MiB",
        f"{known_keys.LOADED_MAX:,} and {known_keys.KEYS_MAX:,}",
        f"{service.RECOVERIES_MAX}",
    ]


def test_every_public_member_is_listed():
    actor = section(PAGE, "Reference")
    timers = section("docs/state.md", "Reminders") + section(PAGE, "Schedules")
    for cls, listed in (
        (StoredActor, re.findall(r"`(\w+)(?:\(\))?`", actor)),
        (Reminders, re.findall(r"(?m)(?:^\| `|`self\.reminders\.)(\w+)", timers)),
    ):
        assert {name for name in vars(cls) if name[0] != "_"} <= set(listed)
