"""`tenure check` against configurations and running members, and the warning about level none."""

import asyncio
import contextlib
import itertools
import json
from dataclasses import replace

import pytest

from bench.harness.ports import free_port
from node import ActorSystem, DurableActor, Settings
from node.cli import main
from node.environment import real
from node.management.checklist.report import CHECKS, run_checks, running
from node.management.messages import Request
from node.management.routes import Routes
from node.management.server import reserve, start_management
from node.testkit import World
from tests.docs.pages import section
from tests.support.waiting import PATIENCE_S

# With `replication` ignored, a check of settings connects to nothing.
BASE = "--found --ignore replication --journal postgresql://127.0.0.1/app --grace-period-s 30"
HOSTS = "--host member.invalid"
GOOD = f"{HOSTS} --cluster-key k --protection downing --members 3"
STORE = "--store postgresql://127.0.0.1/app"


def having(status, rows):
    return " ".join(row["check"] for row in rows if row["status"] == status)


@pytest.mark.parametrize(
    ("flags", "failed"),
    [
        (GOOD, ""),
        ("", ""),
        (HOSTS, "protection key"),
        ("--seed other.invalid", "protection key"),
        (f"{HOSTS} --ignore key", "protection"),
        ("--insecure", "key"),
        (f"{GOOD} --journal sqlite://DIR/j.db", "journal"),
        (f"{GOOD} --journal sqlite://DIR/j.db --processes 3", ""),
        (f"{GOOD} --store sqlite://DIR/l.db", "lease-store"),
        ("--journal sqlite:j.db --lease sqlite:l.db", "journal lease-store"),
        ("--journal sqlite:~/j.db --lease sqlite://DIR/l.db", ""),
        ("--journal memory:", "journal"),
        (f"{GOOD} --shutdown-timeout-s 50", "grace-period"),
        (f"{GOOD} --shutdown-timeout-s 50 --grace-period-s 1m", ""),
        (f"{GOOD} --members 1", "members"),
        (f"{GOOD} --members 2", "members"),
        (f"{GOOD} --members 6 --processes 3", "members"),
        (f"{GOOD} --members 6 --processes 2", ""),
        (f"{GOOD} --members 2 --downing witness-majority {STORE}", ""),
        (f"{GOOD} --downing witness-majority", "lease-store"),
        (f"{GOOD} --downing keep-majority:role=core", ""),
        (f"{GOOD} --downing keep-oldest", ""),
        (f"{GOOD} --downing keep-referee:referee=member.invalid:25520", "members"),
        (f"{GOOD} --downing down-all", "members"),
        (f"{GOOD} --downing static-quorum:quorum_size=2", ""),
        (f"{GOOD} --downing static-quorum:quorum_size=3", "members"),
        (f"{GOOD} --downing static-quorum:quorum_size=2 --members 4", "members"),
    ],
)
def test_a_configuration_fails_exactly_these_checks(flags, failed, capsys, tmp_path):
    code = main(f"check --json {BASE} {flags}".replace("DIR", str(tmp_path)).split())
    assert having("failed", json.loads(capsys.readouterr().out)) == failed
    assert code == bool(failed)


def test_a_missing_fact_is_asked_for_and_does_not_pass(capsys, monkeypatch, tmp_path):
    monkeypatch.setenv("TENURE_JOURNAL", f"sqlite:{tmp_path}/j.db")
    assert main(["check", "--found"]) == 0
    text = capsys.readouterr().out
    assert text.endswith("1 ok, 0 failed, 6 skipped\n")
    assert all(flag in text for flag in ("--host", "--members", "--grace-period-s"))
    assert not list(tmp_path.iterdir())


def test_an_unreachable_database_fails_without_showing_its_password(capsys):
    assert main(["check", "--store", f"postgresql://a:hunter2@127.0.0.1:{free_port()}/a"]) == 1
    text = capsys.readouterr().out
    assert "cannot be checked" in text
    assert "hunter2" not in text


@pytest.mark.parametrize(
    ("command", "error"),
    [
        ("check --member 3", "did you mean --members?"),
        ("check --members 0", "invalid count '0'"),
        ("check --grace-period-s nan", "invalid grace period 'nan'"),
        ("check --ignore keys", "invalid choice"),
        ("check --found --protection full", "protection='full'"),
        ("check --http 127.0.0.1:1 --config c.toml", "remove --config"),
        ("status --config /dev/null", "does not set http"),
        ("status --config absent.toml", "cannot be read"),
        ("--config c.toml status", "write `tenure status"),
    ],
)
def test_invalid_usage(command, error, capsys):
    with pytest.raises(SystemExit, match="2"):
        raise SystemExit(main(command.split()))
    assert error in capsys.readouterr().err


def test_the_production_page_lists_the_checks():
    lines = section("docs/production.md", "Checklist").splitlines()
    assert tuple(line.split("`")[1] for line in lines if line.startswith("| `")) == CHECKS


class Tally(DurableActor[int]):
    pass


def test_a_running_cluster_is_judged_by_its_current_members():
    def setup(system):
        system.cluster.sharding.start(type_name="tally", actor=Tally, shard_count=3)

    with World(nodes="a b c", settings=Settings(protection="downing"), setup=setup) as world:
        world.until_all_up()
        system = world.system("a")
        assert having("failed", world.run(run_checks(running(system, 30)))) == "key journal"
        world.leave("c")
        assert having("failed", world.run(run_checks(running(system, 30)))) == "key journal members"


@pytest.mark.parametrize(
    ("kernels", "protection", "warnings"),
    [("a b c", "none", 3), ("a/1 a/2 a/3", "none", 0), ("a b c", "downing", 0)],
)
async def test_each_member_warns_once_of_hosts_at_level_none(
    kernels, protection, warnings, monkeypatch, caplog
):
    facts, boot_ids = real.host_facts(), itertools.cycle(kernels.split())
    monkeypatch.setattr(real, "host_facts", lambda: replace(facts, boot_id=next(boot_ids)))
    async with contextlib.AsyncExitStack() as stack:
        systems, joining = [], {"found": True}
        for _ in range(3):
            system = ActorSystem(port=0, protection=protection, **joining)
            systems.append(await stack.enter_async_context(system))
            joining = {"seeds": [systems[0].cluster.self_id.address]}
        for system in systems:
            await system.cluster.up(3, timeout_s=PATIENCE_S)
    assert caplog.text.count("spans several hosts") == warnings


async def test_a_member_is_checked_with_only_its_address(capsys):
    async with ActorSystem(port=0, found=True) as system:
        await system.cluster.up(timeout_s=PATIENCE_S)
        server = await start_management(system, reserve("127.0.0.1", 0))
        command = f"check --json --http {server.address} --timeout-s {PATIENCE_S}"
        try:
            assert await asyncio.to_thread(main, command.split()) == 1
        finally:
            await server.close()
        assert having("failed", json.loads(capsys.readouterr().out)) == "members"
        for query in ({"ignore": "keys"}, {"grace_period_s": "-1"}):
            request = Request("GET", "/check", "127.0.0.1", {}, b"", query)
            assert (await Routes(system, None).answer(request)).status == 400
