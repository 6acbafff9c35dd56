"""What a member opens or imports only once does not stay broken after one failure."""

import asyncio
import contextlib
import subprocess
import sys

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import ROOT
from node import ActorSystem, Entity, command
from tests.support.descriptors import free_descriptors, no_free_descriptor
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.core, pytest.mark.slow]


@pytest.mark.parametrize(
    "member",
    [
        "first_job_after_the_release_was_deleted",
        "first_job_of_a_class_that_the_setup_declared",
        "limit_that_was_declared_after_the_start",
        "first_remembered_entity_after_the_release_was_deleted",
        "first_downing_decision_in_a_shortage",
        "join_while_the_release_is_deleted",
        "leader_whose_setup_loses_access_to_the_release",
        "http_after_a_shortage_at_the_start",
        "leave_while_http_cannot_be_imported",
        "http_waits_for_the_default_executor_only_twice",
        "plain_member_loads_nothing_for_an_unused_limit",
    ],
)
def test_in_a_new_interpreter(member, tmp_path):
    (tmp_path / "release").symlink_to(ROOT)
    (tmp_path / "password").write_text("secret")
    program = [sys.executable, "-P", ROOT / "tests/processes/late_opens.py", member]
    variables = {"PYTHONPATH": str(tmp_path / "release")}
    subprocess.run(program, cwd=tmp_path, env=variables, check=True, timeout=3 * PATIENCE_S)


class Tally(Entity[int], name="late-opens.tally"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


async def test_types_are_hosted_after_the_password_file_could_not_be_opened(tmp_path, caplog):
    (tmp_path / "password").write_text("secret")
    lease = f"etcd://app@127.0.0.1:1?password_file={tmp_path}/password"
    settings = {"port": 0, "found": True, "lease": lease, "journal": "memory:"}
    async with ActorSystem(**settings, protection="none") as system:  # it needs no reply
        system.host(Tally)
        with no_free_descriptor():
            await until(lambda: "a journal request failed" in caplog.text)

        assert await system.entities(Tally)["a"].add.options(timeout_s=PATIENCE_S)() == 1


@pytest.mark.parametrize("free", [0, 1, 2])
async def test_a_sole_member_restarts_its_cluster_after_a_shortage_in_its_setup(
    tmp_path, caplog, free
):
    port = free_port()
    settings = {"port": port, "seeds": [f"127.0.0.1:{port}"], "state_dir": str(tmp_path)}
    async with ActorSystem(**settings) as earlier:
        await earlier.cluster.up(timeout_s=PATIENCE_S)
    with contextlib.ExitStack() as shortage:
        opening = asyncio.create_task(
            ActorSystem.start(
                **settings, before_join=lambda: shortage.enter_context(free_descriptors(free))
            )
        )
        await until(lambda: opening.done() or "waiting for file descriptors" in caplog.text)
    system = await opening
    try:
        await system.cluster.up(timeout_s=PATIENCE_S)
    finally:
        await system.leave()
    assert not [each for each in caplog.records if each.levelname == "ERROR"]


async def test_discovery_starts_although_a_shortage_begins_during_the_join(tmp_path, caplog):
    (tmp_path / "password").write_text("secret")
    url = f"postgresql://app@127.0.0.1:{free_port()}/app?password_file={tmp_path}/password"
    seeds = [f"127.0.0.1:{free_port()}"]  # the join yields to the loop while it resolves them
    settings = {"port": 0, "lease": url, "discovery": "lease", "downing": "none", "seeds": seeds}
    settings["cluster_name"] = "shop"
    with contextlib.ExitStack() as shortage:

        def setup():
            soon = asyncio.get_running_loop().call_soon
            shortage.callback(soon(shortage.enter_context, no_free_descriptor()).cancel)

        system = await ActorSystem.start(**settings, before_join=setup)
    try:
        await until(lambda: "the discovery store is unavailable" in caplog.text)
    finally:
        await system.leave()


@pytest.mark.parametrize("free", [0, 3])
async def test_a_member_that_never_has_many_free_descriptors_joins(free):
    def setup():
        shortage.enter_context(free_descriptors(free))

    with contextlib.ExitStack() as shortage:
        async with asyncio.timeout(PATIENCE_S):
            system = await ActorSystem.start(port=0, found=True, before_join=setup)
            await system.cluster.up(timeout_s=PATIENCE_S)
    await system.leave()


@pytest.mark.parametrize("downing", ["none", "keep-majority"])
async def test_a_setup_may_hide_the_password_of_a_store_that_it_does_not_use(tmp_path, downing):
    (tmp_path / "password").write_text("secret")
    url = f"etcd://user@127.0.0.1:{free_port()}?password_file={tmp_path}/password"
    system = await ActorSystem.start(
        port=0, found=True, lease=url, downing=downing, before_join=(tmp_path / "password").unlink
    )
    try:
        await system.cluster.up(timeout_s=PATIENCE_S)
    finally:
        await system.leave()


async def test_a_relative_store_path_resolves_at_its_first_use(tmp_path, monkeypatch):
    (tmp_path / "data").mkdir()
    monkeypatch.chdir(tmp_path)
    settings = {"port": 0, "found": True, "lease": "sqlite:leases.db", "downing": "keep-majority"}
    async with ActorSystem(**settings) as system:
        monkeypatch.chdir("data")
        assert await system.lease("jobs").acquire()
    assert list(tmp_path.rglob("leases.db")) == [tmp_path / "data/leases.db"]
