"""`tenure work`, through the routes and the command, in simulated clusters."""

import asyncio
import json
import logging

import pytest

from node.client.permissions import forbidden_in
from node.errors import MessageError
from node.jobs.entry import JobEntry
from node.operations.reporter import Inquiry
from node.operations.work import troubles
from tests.support import work_commands
from tests.support.work_commands import (
    ODD,
    Shop,
    app,
    check_without_timeout,
    operator,
)

__all__ = ["operator"]


@pytest.mark.slow
def test_list_has_each_kind_of_trouble_and_starts_nothing(operator):
    for name, what in (("hook", "call"), ("slow", "hang"), ("bill", "once"), ("fine", "later")):
        operator.do(name, what)
    operator.do("office", "call")
    operator.do("mail", "send", "inbox", then_s=45)
    starts = app.starts.count("hook")
    rows = {row["name"]: row for row in operator.items()}
    assert {name: (row["kind"], row["status"]) for name, row in rows.items()} == {
        "shop/hook": ("job", "failing"),
        "shop/slow": ("job", "running"),
        "shop/bill": ("reminder", "failing"),
        "shop/mail": ("outbox", "failing"),
        "office": ("job", "failing"),
    }
    hook = rows["shop/hook"]
    assert (hook["member"], hook["error"]) == (None, "ValueError: private reason")
    assert 2600 < hook["next_in_s"] < 3600
    assert 44 < hook["for_s"] < 50
    assert app.starts.count("hook") == starts
    assert rows["shop/mail"]["pending"] == 3
    for arguments, names in (
        (("--kind", "outbox"), ["shop/mail"]),
        (("--status", "running"), ["shop/slow"]),
        (("--status", "running", "--long-s", "600"), []),
        (("shop/hook",), ["shop/hook"]),
        (("office",), ["office"]),
    ):
        assert [row["name"] for row in operator.items(*arguments)] == names
    assert "these are 2 of 5 items" in operator.run("work", "list", "--limit", "2")
    public = operator.run("work", "list", token=False)
    with operator.without_token():
        public += json.dumps([operator.get("/work"), operator.get("/dashboard/state")])
    assert "ValueError" in public
    assert "private" not in public
    assert rows["shop/bill"]["item"] not in public


@pytest.mark.slow
def test_dashboard_names_a_job_that_hangs_and_where_it_awaits(operator):
    for number in range(10):
        operator.do(str(number), "later")
    operator.do("needle", "hang", then_s=60)
    (row,) = operator.get("/dashboard/state")[1]["work_list"]["items"]
    assert (row["name"], row["status"]) == ("shop/needle", "running")
    line = check_without_timeout.__code__.co_firstlineno + 1
    assert row["awaits"][0].endswith(" in Shop.hang")
    assert row["awaits"][1] == f"{work_commands.__name__}:{line} in check_without_timeout"
    assert row["awaits"][1] in operator.run("inspect", "shop/needle")


@pytest.mark.slow
def test_healthy_waiting_work_costs_no_request(operator, monkeypatch):
    read, read_rows = [], troubles.read_rows
    monkeypatch.setattr(troubles, "read_rows", lambda *a: read.append(a[1]) or read_rows(*a))
    for number in range(30):
        operator.do(str(number), "later")
    operator.do("hook", "call", then_s=10)
    assert len(operator.items("shop")) == 1
    assert [head.name.entity_id for head in read] == [b"hook"]
    app.is_broken = False
    operator.act("retry", *operator.items())
    operator.world.skip(s=200)
    read.clear()
    assert operator.items("shop") == read == []


@pytest.mark.slow
def test_list_says_when_it_is_incomplete(operator, monkeypatch):
    for number in range(8):
        operator.do(str(number), "call")
    operator.world.run_for(s=10)
    with monkeypatch.context() as patch:
        patch.setattr(troubles, "SEARCH_S", 0.0)
        assert "not searched to the end" in operator.run("work", "list", code=1)
    operator.world.journal_faults("b").unavailable = True
    assert "the journal was not read" in operator.run("work", "list", code=1)
    operator.world.crash("b", silent=True)
    text = operator.run("work", "list", code=1)
    assert f"incomplete: {operator.world['b'].address}" in text
    assert text.count("failing") == 8  # another member has read its shards


@pytest.mark.slow
def test_retry_ends_a_stored_backoff_and_is_logged(operator, caplog):
    operator.do(ODD, "call", ODD, then_s=10)
    (row,) = operator.items()
    assert (row["name"], row["key"]) == (f"shop/{ODD}", ODD)
    assert operator.items(token=False)[0]["name"] == row["name"]
    assert all(line.isprintable() for line in operator.run("work", "list").split("\n"))
    operator.act("retry", row, token=False, code=1)
    assert app.attempts == 1
    app.is_broken = False
    caplog.set_level(logging.WARNING)
    operator.act("retry", row)
    assert (app.attempts, app.seen, operator.items()) == (2, ["done"], [])
    (record,) = (r for r in caplog.records if "an operator has changed" in r.getMessage())
    assert (record.action, record.item, record.by) == ("retry", row["item"], "127.0.0.1")
    assert "has no such item" in operator.act("retry", row, code=66)


@pytest.mark.slow
@pytest.mark.parametrize(("action", "seen"), [("cancel", ["cancelled"]), ("discard", [])])
def test_job_of_a_stopped_entity_is_ended(operator, action, seen):
    operator.do("hook", "call", then_s=10)
    app.starts.clear()
    operator.act(action, *operator.items())
    assert (app.seen, len(app.starts), app.attempts) == (seen, len(seen), 1)
    assert operator.inspect("shop/hook")["jobs"]["count"] == 0


@pytest.mark.slow
@pytest.mark.parametrize(("action", "seen"), [("cancel", ["cancelled"]), ("discard", [])])
def test_job_queue_goes_on_without_its_head(operator, action, seen):
    operator.do("hook", "queue", then_s=10)
    (row,) = operator.items()
    assert (row["pending"], row["member"]) == (3, None)
    operator.act(action, row)
    assert (app.seen, operator.items()) == ([*seen, "done", "done"], [])


@pytest.mark.slow
@pytest.mark.parametrize("name", ["slow", "office"])
def test_hanging_job_is_restarted_once_and_then_cancelled(operator, name):
    operator.do(name, "hang", then_s=31)
    (row,) = operator.items()
    operator.act("retry", row)
    assert "an attempt began" in operator.act("retry", row, code=1)
    assert (app.attempts, app.seen) == (2, ["interrupted"])
    operator.act("cancel", row)
    assert sorted(app.seen) == ["cancelled", "interrupted", "interrupted"]


@pytest.mark.slow
def test_parked_job_can_only_be_discarded(operator, monkeypatch):
    def check(self):
        raise MessageError("unknown class")

    operator.do("slow", "hang", then_s=31)
    monkeypatch.setattr(JobEntry, "check", check)
    operator.act("retry", *operator.items())
    operator.world.run_for(s=10)
    (row,) = operator.items("--status", "parked")
    assert "stays parked" in operator.act("retry", row, code=1)
    assert "only be discarded" in operator.act("cancel", row, code=1)
    operator.act("discard", row)
    assert (operator.items(), app.seen) == ([], ["interrupted"])


@pytest.mark.slow
def test_work_of_an_entity_that_cannot_start_is_listed_and_discarded(operator):
    operator.do("bill", "every", then_s=10)
    app.cannot_start = True
    operator.world.run_for(s=130)
    (row,) = operator.items()
    assert row["error"] == "RuntimeError: the actor cannot start: private reason"
    assert operator.items(token=False)[0]["error"] == "RuntimeError"
    operator.act("discard", row)
    assert operator.inspect("shop/bill")["reminders"]["count"] == 0


@pytest.mark.slow
def test_postponed_reminder_is_listed_whether_or_not_its_entity_runs(operator):
    operator.do("bill", "once", then_s=1.5)
    host = operator.host_of("shop/bill")
    working = operator.world.system(host).reporter.sources.persistence().work_tables.working
    operator.world.run_until(lambda: working)
    (work,) = working
    operator.world[host].call(lambda: work.lost(*work.failing.values(), 0, count=2))
    operator.world.run_for(s=10)
    (stopped,) = operator.items("--status", "postponed")
    operator.do("bill", "nothing", then_s=1)
    assert stopped["member"] is None
    assert [row["item"] for row in operator.items()] == [stopped["item"]]
    app.is_broken = False
    operator.act("retry", stopped)
    assert (app.seen, operator.items()) == (["private content"], [])


@pytest.mark.slow
def test_cancel_skips_one_run_of_a_repeating_reminder(operator):
    operator.do("bill", "every", then_s=105)
    (row,) = operator.items()
    operator.act("cancel", row)
    for action in ("cancel", "discard", "retry"):
        assert "is not failing" in operator.act(action, row, code=1)
    app.is_broken = False
    operator.world.run_for(s=80)
    assert app.seen == []
    operator.world.run_for(s=20)
    assert app.seen == ["private content"]


@pytest.mark.slow
def test_replaced_reminder_is_left_alone(operator):
    operator.do("bill", "once", then_s=3)
    (row,) = operator.items()
    operator.do("bill", "other", then_s=5)
    operator.act("discard", row, code=66)
    assert len(operator.items()) == 1


@pytest.mark.slow
@pytest.mark.parametrize("action", ["cancel", "discard"])
def test_outbox_goes_on_in_order_without_its_head(operator, action):
    operator.do("mail", "send", "inbox", then_s=20)
    (row,) = operator.items()
    operator.act(action, row)
    operator.act(action, row, code=66)
    told = ["first: DomainError: an operator cancelled this message"] if action == "cancel" else []
    assert [each for each in app.seen if each not in told] == ["second", "third"]
    assert len(app.seen) == 2 + len(told)
    assert operator.inspect("shop/mail")["outbox"]["count"] == 0


@pytest.mark.slow
def test_message_without_a_reply_is_cancelled_only_by_force(operator):
    operator.do("inbox", "block", then_s=2)
    operator.do("mail", "send", "inbox", then_s=35)
    row, blocked = operator.items()
    assert (blocked["status"], blocked["awaits"][0][-10:]) == ("running", "Shop.block")
    assert "has not returned" in operator.act("discard", blocked, code=1)
    assert "may handle it" in operator.act("cancel", row, code=1)
    operator.act("cancel", row, "--force")
    assert "may handle nevertheless" in app.seen[0]
    assert operator.items("--kind", "outbox")[0]["pending"] == 2


@pytest.mark.slow
def test_command_works_while_a_handler_hangs(operator):
    operator.do("slow", "hang")
    operator.do("slow", "block", then_s=35)
    operator.act("discard", *operator.items("--kind", "job"))
    assert (operator.items("--kind", "job"), app.seen) == ([], ["interrupted"])


@pytest.mark.slow
@pytest.mark.parametrize("delay", ["delay_s", "reply_delay_s"])
def test_command_can_be_repeated_after_a_failover(operator, delay):
    world = operator.world
    operator.do("slow", "hang", then_s=31)
    (row,), host = operator.items(), operator.host_of("shop/slow")
    setattr(world.journal_faults(host), delay, 5)

    async def interrupted():
        order = {"name": row["name"], "item": row["item"], "timeout_s": 10}
        sending.append(asyncio.ensure_future(operator.post("/work/cancel", order)))

    sending = []
    world.run(interrupted(), node="gate")
    world.run_for(s=1)
    world.crash(host)
    if delay == "delay_s":
        app.seen.clear()  # the handler of JobEnded has run, but its commit is lost
    world.run_for(s=20)
    assert sending[0].result().status == 504
    operator.act("cancel", row, code=0 if delay == "delay_s" else 66)
    assert app.seen.count("cancelled") == 1


@pytest.mark.slow
def test_command_that_timed_out_is_not_applied_later(operator):
    operator.do("hook", "call", then_s=10)
    (row,), host = operator.items(), operator.host_of("shop/hook")
    faults = operator.world.journal_faults(host)
    faults.only, faults.lost_requests = "claim", 1000
    assert "nothing was changed" in operator.act("discard", row, "--timeout-s", "2", code=1)
    faults.lost_requests = 0
    operator.world.run_for(s=10)
    assert len(operator.items()) == 1


@pytest.mark.slow
def test_flags_may_stand_between_the_arguments(operator):
    operator.do("hook", "call", then_s=5)
    [row] = operator.items("--kind", "job", "shop/hook")
    operator.run("work", "cancel", "--force", row["name"], "--json", row["item"])
    operator.world.run_for(s=1)
    assert app.seen == ["cancelled"]


def test_mistakes_are_explained_and_start_nothing(operator):
    item = "0" * 12
    app.starts.clear()
    for arguments, code, words in (
        (("list", "shopp"), 66, "did you mean 'shop'"),
        (("list", "--status", "bad"), 2, "one of failing"),
        (("list", "--limit", "1001"), 2, "from 1 to 1000"),
        (("list", "/user/x"), 2, "expected TYPE or TYPE/ID"),
        (("retry", "shop/x"), 2, "pass NAME ITEM"),
        (("retry", "shop/x", "key"), 2, "invalid item"),
        (("list", "--force"), 2, "is for retry"),
        (("discard", "shop/x", item), 66, "has no such item"),
        (("discard", "shop/\udc80", item), 2, "invalid name"),
        (("discard", "shopp/x", item), 66, "did you mean 'shop'"),
        (("discard", "shop", item), 66, "is a sharded type"),
        (("discard", "/user/x", item), 66, "no actor runs"),
    ):
        assert words in operator.run("work", *arguments, code=code)
    assert [name for name in app.starts if name] == []
    assert forbidden_in(Inquiry(1, "command", "{}")) == "tenure.inquiry"


@pytest.mark.slow
def test_a_retry_ends_the_wait_of_a_singleton_whose_start_is_postponed(operator, monkeypatch):
    world = operator.world

    async def hang(_self):
        app.starts.append("hangs")
        await check_without_timeout()

    operator.do("office", "once", then_s=3)
    with monkeypatch.context() as patch:
        patch.setattr(Shop, "pre_start", hang)
        for count in range(3):
            host = next(each for each in "ab" if world.system(each).journal_state()["actors"])
            world.crash(host)
            world.restart(host)
            world.run_for(s=10)
            assert app.starts.count("hangs") == min(count + 1, 2)
    app.is_broken = False
    (row,) = operator.items()
    assert "start was postponed" in operator.act("retry", row)
    assert app.starts[-1] != "hangs"
    operator.act("retry", row)  # the reminder was lost with the same members
    assert app.seen == ["private content"]
