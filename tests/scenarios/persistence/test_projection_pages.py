"""The pages of a projection: their size, those that fail or end their host, and skipped entries."""

import asyncio
import functools
import json
import logging
from unittest import mock

import pytest

from node import ProjectionError
from node.cli import admin
from node.journal.store import Name
from node.management.messages import Request
from node.management.routes import Routes
from node.services.projections import crashes
from tests.node.services.projections import views
from tests.scenarios.persistence.banks import STORE, Bank, erase, stuck_at

POISON = 666


@pytest.mark.parametrize("kept_every", [7, 1000])
def test_erasures_count_towards_the_page_size_and_are_read_once(kept_every):
    pages = []
    with Bank(store=None, reset=pages.clear, handler=pages.append, page_size=5) as bank:
        bank.until_all_up()
        for number in range(1, 41):
            bank.deposit(str(number), 1)
            if number % kept_every:
                erase(bank, str(number))
        bank.deposit("1", 2)  # its next life
        bank.run(bank.handles["a"].caught_up())
        journal = bank.system("a").runtime.persistence().client.journal
        journal.read = mock.Mock(wraps=journal.read)
        bank.run(bank.handles["a"].rebuild())
        bank.run(bank.handles["a"].caught_up())
        assert [len(page) + len(page.erasures) for page in pages] == [5] * 8 + [1]
        seen = [each.entity_id for page in pages for each in (*page.erasures, *page)]
        assert sorted(seen[:-1], key=int) == [str(number) for number in range(1, 41)]
        assert pages[-1][0].event.amount == 2
        assert journal.read.call_count <= 6


async def refuses_poison(page, database):
    await views.add(page, database)
    if any(entry.event.amount == POISON for entry in page):
        raise ValueError("poison")


def test_it_stops_at_the_failing_entry_and_skips_only_that_on_command(caplog):
    with Bank("a b", "none", handler=refuses_poison).until_all_up() as bank:
        with pytest.raises(ProjectionError, match="no entry is waiting"):
            bank.run(bank.handles["a"].skip("1", 1))
        for amount in (1, 2, 4, 8, POISON, POISON, 16):
            bank.deposit("1", amount)
        with pytest.raises(TimeoutError, match=r"poison \(at seq 5 of entity '1'\)"):
            bank.run(bank.handles["a"].caught_up(5))
        assert (bank.stored(), stuck_at(bank)) == ({"1": 15}, ("1", 5, False))
        for wrong in (("1", 4, False), ("1", 6, False), ("2", 5, False), ("1", 5, True)):
            with pytest.raises(ProjectionError, match="which is seq 5 of entity '1'"):
                bank.run(bank.handles["a"].skip(*wrong[:2], is_erasure=wrong[2]))
        bank.run(bank.handles["a"].skip("1", 5))
        with pytest.raises(ProjectionError, match="which is seq 6"):
            bank.run(bank.handles["a"].skip("1", 5))
        bank.run(bank.handles["a"].skip("1", 6))
        assert (bank.totals(), stuck_at(bank)) == ({"1": 31}, ("", 0, False))
        skips = [each.entry for each in caplog.records if "has skipped" in each.message]
        assert "__transient__" not in caplog.text  # the runner is a DurableActor
        assert skips == ["seq 5 of entity '1'", "seq 6 of entity '1'"]


@pytest.mark.parametrize("has_store", [True, False])
def test_a_skip_survives_a_failover_but_not_a_rebuild(has_store):
    seen = []

    def note(page, *_):
        if any(entry.event.amount == POISON for entry in page):
            raise ValueError("poison")
        seen.extend(entry.seq for entry in page)

    options = {"store": "sqlite:view.db" if has_store else None, "reset": None, "handler": note}
    with Bank("a b c", **options).until_all_up() as bank:
        bank.deposit("1", POISON)
        (host,) = bank.hosts()
        other = next(name for name in "abc" if name != host)
        bank.run(bank.handles[other].skip("1", 1), node=other)
        bank.crash(host)
        bank.run_until(bank.hosts)
        bank.run_for(s=1)
        bank.deposit("1", 1, node=other)
        bank.run(bank.handles[other].caught_up(90), node=other)
        assert seen == [2]
        bank.run(bank.handles[other].rebuild(), node=other)
        bank.run_for(s=2)
        assert stuck_at(bank, other) == ("1", 1, False)


def test_skipping_a_damaged_event_keeps_the_erasure_before_it():
    with Bank().until_all_up() as bank:
        bank.deposit("1", 1)
        bank.totals()
        bank.crash("a")
        bank.options["handler"] = handler = views.Flawed(*[views.raises] * 100)
        bank.restart("a")
        erase(bank.until_all_up(), "1")
        for amount in (2, 4):
            bank.deposit("2", amount)
        bank.journal.damage_event(Name("tenure", "account", b"2"), 1)
        bank.run_for(s=2)
        assert stuck_at(bank) == ("1", 1, True)
        with pytest.raises(ProjectionError, match="which is the erasure"):
            bank.run(bank.handles["a"].skip("2", 1))
        handler.flaws.clear()
        bank.run(bank.handles["a"].retry())
        bank.run_for(s=0.2)
        assert (bank.stored(), stuck_at(bank)) == ({}, ("2", 1, False))
        bank.run(bank.handles["a"].skip("2", 1))
        assert bank.totals() == {"2": 4}


class Fatal(Bank):
    """Its projection ends the host of each page that `is_fatal`. A supervisor restarts that."""

    def __init__(self, nodes, is_fatal, **options):
        super().__init__(nodes, handler=self.handle, **options)
        self.is_fatal, self.deaths = is_fatal, 0

    async def die(self):
        self.deaths += 1
        self.after(0, functools.partial(self.restart, self.here(), after_s=1))
        await asyncio.sleep(3600)

    async def handle(self, page, database):
        await views.add(page, database)
        if self.is_fatal([entry.event.amount for entry in page]):
            await self.die()

    def deposit_at_once(self, *amounts):
        is_fatal, self.is_fatal = self.is_fatal, mock.Mock(side_effect=ValueError)
        for amount in amounts:
            self.deposit("1", amount)
        self.is_fatal = is_fatal


@pytest.mark.slow
@pytest.mark.parametrize("nodes", ["a", pytest.param("a b c", marks=pytest.mark.slow)])
def test_an_entry_that_ends_its_hosts_is_postponed_named_and_skipped(nodes):
    with Fatal(nodes, lambda amounts: POISON in amounts).until_all_up() as bank:
        bank.deposit_at_once(1, 2, POISON, 4)
        bank.run_for(s=100)
        assert bank.deaths == crashes.HOSTS_LOST_MAX
        assert "postponed" in bank.until_all_up().status().error
        bank.restart(nodes)  # the wait is stored
        bank.run_for(s=10)
        assert bank.deaths == 2
        bank.run_for(s=150)
        assert (bank.deaths, bank.stored()) == (3, {"1": 3})
        assert stuck_at(bank.until_all_up()) == ("1", 3, False)
        bank.run(bank.handles["a"].skip("1", 3))
        assert (bank.totals(), bank.deaths) == ({"1": 7}, 3)


def test_a_page_that_is_too_large_for_its_hosts_passes_entry_by_entry():
    with Fatal("a", lambda amounts: len(amounts) > 2).until_all_up() as bank:
        bank.deposit_at_once(*[1] * 20)
        bank.run_for(s=30)
        assert (bank.deaths, stuck_at(bank.until_all_up())) == (2, ("", 0, False))
        bank.run(bank.handles["a"].retry())
        assert (bank.totals(), bank.deaths) == ({"1": 20}, 2)


def test_a_reset_that_ends_its_hosts_is_postponed():
    with Fatal("a", bool) as bank:

        async def reset(database):
            await bank.die()

        bank.options["reset"] = reset
        bank.run_for(s=60)
        assert bank.deaths == 2
        assert "postponed" in bank.status().error


def test_crashes_between_pages_and_deploys_during_a_failure_postpone_nothing():
    with Bank(handler=refuses_poison).until_all_up() as bank:
        for count in range(1, 5):
            bank.deposit("1", 1)
            assert bank.totals() == {"1": count}
            bank.restart("a")
            bank.until_all_up().run_for(s=1)
        bank.deposit("1", POISON)
        for _ in range(3):
            bank.run_for(s=2)
            assert "poison" in bank.status().error
            bank.leave("a")
            bank.start("a")
            bank.until_all_up()
        assert bank.database(STORE).execute("SELECT cents FROM totals").fetchall() == [(4,)]


def test_the_commands_need_the_token_and_are_logged(tmp_path, monkeypatch, capsys, caplog):
    token = tmp_path / "token"
    token.write_text("secret")
    caplog.set_level(logging.INFO, "node")
    with Bank(handler=refuses_poison).until_all_up() as bank:
        routes = Routes(bank.system("a"), str(token))

        def ask(_, method, path, headers, body, answer_s):
            request = Request(method, path, "127.0.0.1", headers, json.dumps(body).encode())
            answer = bank.run(routes.answer(request))
            if answer.status >= 400:
                raise admin.RefusedError(f"{answer.status} {answer.body.decode()}", answer.status)
            return json.loads(answer.body)

        def run(*arguments, has_token=True):
            flags = ["--http", "127.0.0.1:1", *["--token-file", str(token)] * has_token]
            code = admin.run_command("projection", [*arguments, *flags], {})
            return f"{code} {''.join(capsys.readouterr())}"

        monkeypatch.setattr(admin.Connection, "_ask_once", ask)
        for amount in (POISON, 1):
            bank.deposit("1", amount)
        assert " 401 " in run("skip", "totals", "1", "1", has_token=False)
        assert " 404 " in run("skip", "total", "1", "1")
        assert " 409 " in run("skip", "totals", "1", "2")
        assert " 409 " in run("skip", "totals", "1", "1", "--erasure")
        assert run("skip", "totals", "1").startswith("2 ")
        assert run("retry", "totals", "1").startswith("2 ")
        assert run("retry", "totals").startswith("0 ")
        entry = {"name": "totals", "entity_id": "1", "seq": 1}
        for wrong in ({"seq": True}, {"seq": 2**70}, {"entity_id": None}, {"is_erasure": "no"}):
            with pytest.raises(admin.RefusedError, match=r"^400"):
                ask(0, "POST", "/projections/skip", {"Authorization": "secret"}, entry | wrong, 0)
        assert bank.stored() == {}
        assert run("skip", "totals", "1", "1").startswith("0 ")
        assert bank.totals() == {"1": 1}
        asked = [each for each in caplog.records if "asked to skip" in each.message][-1]
        assert (asked.by, asked.entity_id, asked.seq) == ("127.0.0.1", "1", 1)
        routes = Routes(bank.system("a"), None)
        assert " 403 " in run("skip", "totals", "1", "2", has_token=False)
