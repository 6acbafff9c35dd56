"""`tenure work ACTION TYPE --status STATUS --all`."""

import json
from types import SimpleNamespace

import pytest

from node.cli import work, work_bulk
from tests.support import work_commands
from tests.support.work_commands import ODD, SHOP, Note, Shop, app

simulated = work_commands.operator
FAILING = ("shop", "--status", "failing", "--all")


@pytest.fixture
def operator(simulated, monkeypatch):
    world = simulated.world
    clock = SimpleNamespace(monotonic=lambda: world.now, sleep=lambda s: world.run_for(s=s))
    monkeypatch.setattr(work_bulk, "time", clock)
    return simulated


def test_only_the_selected_items_are_cancelled_however_many_pages_they_fill(operator, monkeypatch):
    monkeypatch.setattr(work, "LIMIT_MAX", 2)
    for name in ("1", "2", "3", "4", ODD, "office"):
        operator.do(name, "call")
    operator.do("slow", "hang")
    operator.do("bill", "once", then_s=3)
    text = operator.run("work", "cancel", *FAILING, "--kind", "job", "--dry-run")
    assert ("it would cancel 5 items" in text, app.seen) == (True, [])
    text = operator.run("work", "cancel", *FAILING, "--kind", "job")
    assert ("5 done" in text, "\x1b" in text) == (True, False)
    operator.world.run_for(s=1)
    assert app.seen == ["cancelled"] * 5
    assert {row["name"] for row in operator.items()} == {"office", "shop/bill"}


def test_job_selects_by_name_also_behind_a_page_of_other_jobs(operator, monkeypatch):
    monkeypatch.setattr(work, "LIMIT_MAX", 2)
    for name in "123":
        operator.do(name, "hang", then_s=1)
    operator.do("hook", "call")
    operator.do("bill", "once", then_s=3)
    for job, names in (("call", ["shop/hook"]), ("work-commands.call", ["shop/hook"]), ("all", [])):
        found = operator.items("--job", job, "--long-s", "0", "--limit", "2")
        assert [row["name"] for row in found] == names
    for job, count in (("hang", 0), ("note", 0), ("call", 1)):
        assert f"{count} done" in operator.run("work", "cancel", *FAILING, "--job", job)


def test_poison_messages_behind_each_other_end_but_good_and_later_ones_do_not(
    operator, monkeypatch
):
    """Covers I-1023."""

    def send(shop, do):
        for text in ("bad 1", "bad 2", "second", "bad 3", "third"):
            shop.outbox.send(shop.context.entities(SHOP)[do.key], Note(text))

    def post(*arguments):
        if not later:
            later.append(operator.do("later", "do", "other", then_s=1))
            operator.do("mail", "do", "inbox")
        return original(*arguments)

    later, original = [], operator.post
    monkeypatch.setitem(Shop._tenure_handlers, work_commands.Do, send)
    monkeypatch.setattr(operator, "post", post)
    operator.do("mail", "do", "inbox", then_s=3)
    assert "each behind them" in operator.run("work", "cancel", *FAILING, "--dry-run")
    operator.run("work", "cancel", *FAILING)
    operator.world.run_for(s=1)
    texts = [each.partition(":")[0] for each in app.seen]
    assert sorted(texts[:5]) == ["bad 1", "bad 2", "bad 3", "second", "third"]
    assert sum(text.startswith("bad") for text in texts) <= 5
    assert {row["name"]: row["pending"] for row in operator.items()}["shop/later"] == 5


def test_a_retry_tries_each_item_once_and_a_refusal_does_not_end_it(operator):
    operator.do("first", "call", then_s=1)
    operator.do("second", "call", then_s=1)
    assert "2 done" in operator.run("work", "retry", *FAILING)
    operator.world.run_for(s=1)
    assert app.attempts == 4

    operator.do("old", "hang", then_s=11)
    operator.do("young", "hang", then_s=2)
    selection = "shop", "--status", "running", "--long-s", "1", "--all", "--json"
    lines = operator.run("work", "retry", *selection, code=1).splitlines()
    rows = [json.loads(line) for line in lines if line.startswith("{")]
    assert {row["name"]: row["outcome"] for row in rows} == {
        "shop/old": "done",
        "shop/young": "unconfirmed",
    }


def test_a_vague_selection_or_a_missing_token_changes_nothing(operator):
    operator.do("hook", "call", then_s=1)
    for arguments in (
        ("cancel", "shop", "--all"),
        ("cancel", "--status", "failing", "--all"),
        ("cancel", "shop", "--status", "failing"),
        ("cancel", "shop", "--status", "broken", "--all"),
        ("cancel", *FAILING, "--limit", "1"),
        ("cancel", "shop/hook", operator.items()[0]["item"], "--dry-run"),
        ("cancel", "shop/hook", "0" * 12, "--status", "failing", "--all"),
        ("cancel", *FAILING, "--job", ""),
        ("list", *FAILING),
    ):
        operator.run("work", *arguments, code=2)
    assert "token" in operator.run("work", "cancel", *FAILING, token=False, code=2)
    assert len(operator.items()) == 1
