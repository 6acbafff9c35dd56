"""A caller has parameters that its host lacks. This process has the new version of the methods."""

import asyncio
import json
import os
import signal
from unittest import mock

import pytest

from bench.harness.ports import free_ports
from bench.harness.processes import Members
from node import ActorSystem, AskTimeoutError, BlockingClient, Client, ref_of
from tests.compat import parameters_app, release
from tests.compat.parameters_app import Order, Till
from tests.support.dashboard import WAIT_S, get

pytestmark = pytest.mark.slow


@pytest.fixture
def members(tmp_path):
    with Members(tmp_path) as started:
        yield started


def start(members, name, version, *, source=release.ROOT, role="till"):
    flags = ["--journal", f"sqlite:///{members.directory}/journal.db", "--role", role]
    flags.append(release.UNPROTECTED)
    seeds, app = [each.address for each in members.members], parameters_app.__name__
    with mock.patch.dict(os.environ, release.environment(source), PARAMETERS=version):
        member = members.start(
            name, port=free_ports(1)[0], seeds=seeds, app=app, http=True, arguments=flags
        )
    members.wait(f"{name} serves", lambda: get(member, "/health/ready"), WAIT_S)
    return member


def state_of(member):
    return json.loads(get(member, "/dashboard/state")[1])


def wait_for_warning(members, member, words):
    members.wait(words, lambda: words in str(state_of(member)["warnings"]), WAIT_S)


@pytest.mark.core
async def test_call_waits_for_a_host_that_knows_its_argument(members):
    old = start(members, "old", "old")
    async with (
        Client(seeds=[old.address]) as client,
        ActorSystem(port=0, seeds=[old.address], protection="none") as own,
    ):
        await own.cluster.up()
        tills, calls = [client.singleton(Till), own.singleton(Till)], []
        for till in tills:
            assert await till.close("monday") == "monday"
            ref_of(till).tell(till.take.message(Order(1000), dry_run=True))
            await till.take(Order(1), note="removed")
            waiting = till.take(Order(100), dry_run=True), till.take(Order(1, 9)), till.balance(0)
            calls += map(asyncio.ensure_future, waiting)
        for name in ("dry_run", "Order.fee", "scale"):
            await asyncio.to_thread(wait_for_warning, members, old, f"argument {name},")
        assert await tills[0].balance() == -2
        assert not any(each.done() for each in calls)
        await asyncio.to_thread(start, members, "new", "new")
        await asyncio.to_thread(members.end, old, signal.SIGTERM)
        assert (await asyncio.gather(*calls))[2::3] == [0, 0]
        assert await tills[0].balance() == -22


@pytest.mark.parametrize("is_gateway_old", [False, True])
def test_member_that_lacks_a_parameter_forwards_it(members, tmp_path, is_gateway_old):
    host = start(members, "host", "old")
    code = release.extract(tmp_path / "old", release.LATEST) if is_gateway_old else release.ROOT
    gateway = start(members, "gateway", "old", source=code, role="web")
    with BlockingClient(seeds=[gateway.address]) as client:
        till = client.singleton(Till)
        with pytest.raises(AskTimeoutError, match=f"{host.address} .* argument dry_run"):
            till.take.options(timeout_s=5)(Order(5), dry_run=True)  # it knows no host yet
        assert till.take(Order(1)) == -1

    def reports():
        return [row["report"] for each in (host, gateway) for row in state_of(each)["members"]]

    members.wait("both read the other's report", lambda: reports() == ["fresh"] * 4, WAIT_S)


def test_host_of_the_latest_release_reads_a_call_that_has_its_defaults(members, tmp_path):
    source = release.extract(tmp_path / "old", release.LATEST)
    host = start(members, "host", "new", source=source)
    with BlockingClient(seeds=[host.address]) as client:
        till = client.singleton(Till)
        assert till.take(Order(5), dry_run=True) == 0
        assert [till.take.options(key="k")(Order(1, 2)) for _ in range(2)] == [-3, -3]
