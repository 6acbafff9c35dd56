"""What a member opens only once does not stay broken after one failure."""

import asyncio
import contextlib
import os
import threading

import pytest

from bench.harness.ports import free_port
from downing.events import AskArbiter, UpdateDownedList
from node import ActorSystem, Entity, Settings, SettingsError, command, embed
from tests.support.descriptors import free_descriptors, no_free_descriptor
from tests.support.task_limits import task_shortage
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.core, pytest.mark.slow]


class Tally(Entity[int], name="late-opens.tally"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


async def test_types_are_hosted_after_the_password_file_could_not_be_opened(tmp_path, caplog):
    (tmp_path / "password").write_text("secret")
    lease = f"etcd://app@127.0.0.1:1?password_file={tmp_path}/password"
    settings = {"port": 0, "found": True, "lease": lease, "journal": "memory:"}
    settings["cluster_name"] = "shop"
    async with ActorSystem(**settings, protection="none") as system:  # it needs no reply
        system.host(Tally)
        with no_free_descriptor():
            await until(lambda: "a journal request failed" in caplog.text)

        assert await system.entities(Tally)["a"].add.options(timeout_s=PATIENCE_S)() == 1


@pytest.mark.parametrize("free", [0, 1])
async def test_a_sole_member_restarts_its_cluster_after_a_shortage_in_its_setup(
    tmp_path, caplog, free
):
    port = free_port()
    settings = {"port": port, "seeds": [f"127.0.0.1:{port}"], "state_dir": str(tmp_path)}
    async with ActorSystem(**settings) as earlier:
        await earlier.cluster.up(timeout_s=PATIENCE_S)
    with contextlib.ExitStack() as shortage:
        system = await ActorSystem.start(
            **settings, before_join=lambda: shortage.enter_context(free_descriptors(free))
        )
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
    settings = {"port": 0, "found": True, "cluster_name": "shop", "lease": url, "downing": downing}
    system = await ActorSystem.start(**settings, before_join=(tmp_path / "password").unlink)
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


async def test_the_first_downing_decision_in_a_shortage_is_repeated(tmp_path, caplog):
    (tmp_path / "password").write_text("secret")
    lease = f"etcd://app@127.0.0.1:1?password_file={tmp_path}/password"
    settings = {"port": 0, "found": True, "cluster_name": "shop", "lease": lease}
    async with ActorSystem(**settings, downing="lease-majority") as system:
        system._leases.store()  # as discovery or a singleton's lease does
        arbiter = system._node.arbiter
        with no_free_descriptor():
            arbiter.ask(AskArbiter(1))
            arbiter.update_list(UpdateDownedList())
            [update] = arbiter._tasks
            await until(lambda: "password file" in str([vars(each) for each in caplog.records]))
        assert not update.done()


@pytest.mark.linux("limits threads")
async def test_a_member_whose_setup_leaves_no_thread_serves_http_and_hosts_its_types(tmp_path):
    http, stores = f"127.0.0.1:{free_port()}", {"state_dir": str(tmp_path)}
    stores |= {"lease": f"sqlite:{tmp_path}/leases.db", "journal": f"sqlite:{tmp_path}/journal.db"}
    with contextlib.ExitStack() as shortage:

        def setup(system):
            shortage.enter_context(task_shortage(os.getpid()))
            system.host(Tally)

        async with embed(Settings(port=0, found=True, http=http, **stores), setup=setup) as system:
            reader, writer = await asyncio.open_connection(*http.split(":"))
            with contextlib.closing(writer):
                writer.write(b"GET /metrics HTTP/1.0\r\n\r\n")
                assert b" 200 " in await asyncio.wait_for(reader.readline(), PATIENCE_S)
            shortage.close()
            assert await system.entities(Tally)["a"].add.options(timeout_s=PATIENCE_S)() == 1


@pytest.mark.linux("limits threads")
@pytest.mark.parametrize(("store", "free"), [("journal", 0), ("journal", 1), ("store", 0)])
async def test_a_member_whose_stores_get_no_threads_exits(tmp_path, monkeypatch, store, free):
    """Covers I-1825. An SQLite file needs two threads."""
    monkeypatch.setattr("node.system.thread_watch.CHECK_EVERY_S", 0.1)
    monkeypatch.setattr("node.system.thread_watch.SHORTAGE_MAX_S", 1.5)
    settings = {"port": 0, "journal": "memory:", store: f"sqlite:{tmp_path}/file.db"}
    settings |= {"found": store == "journal", "cluster_name": "shop"}
    with contextlib.ExitStack() as shortage:

        def setup(system):
            shortage.enter_context(task_shortage(os.getpid(), free=free))
            system.host(Tally)

        async with embed(Settings(**settings), setup=setup, on_end=None) as system:
            ended = await asyncio.wait_for(system.terminated, PATIENCE_S)
    assert (ended.exit_code, "cannot start their threads" in ended.reason) == (70, True)


async def test_a_start_that_lacks_its_last_thread_raises_that_error_and_frees_its_port(monkeypatch):
    """A real limit would have to pass libzmq's threads, for which it aborts the process."""
    start = threading.Thread.start

    def start_unless_fencer(thread):
        if thread.name == "tenure-fencer":
            raise RuntimeError("can't start new thread")
        start(thread)

    monkeypatch.setattr(threading.Thread, "start", start_unless_fencer)
    settings = {"port": free_port(), "found": True, "protection": "downing"}
    with pytest.raises(RuntimeError, match="new thread"):
        await ActorSystem.start(**settings, self_fencing=True)
    async with ActorSystem(**settings) as system:
        await system.cluster.up(timeout_s=PATIENCE_S)


async def test_a_setup_may_change_the_directory_of_the_state_and_the_store(tmp_path, monkeypatch):
    (tmp_path / "data").mkdir()
    settings = {"port": free_port(), "store": "sqlite:store.db", "state_dir": "state"}
    settings |= {"cluster_name": "shop", "before_join": lambda: os.chdir("data")}
    remembered = []
    for _ in range(2):
        monkeypatch.chdir(tmp_path)
        system = await ActorSystem.start(**settings)
        try:
            remembered.append(system._node._recall().addresses)
            await system.cluster.up(timeout_s=PATIENCE_S)
        finally:
            await system.leave()
    assert remembered == [(), (f"127.0.0.1:{settings['port']}",)]
    assert list(tmp_path.rglob("store.db")) == [tmp_path / "data/store.db"]


async def test_a_discovery_store_that_the_setup_leaves_unusable_ends_the_start(tmp_path):
    url = f"etcd://app@127.0.0.1:{free_port()}?password_file={tmp_path}/password"
    settings = {"port": 0, "lease": url, "discovery": "lease", "cluster_name": "shop"}
    (tmp_path / "password").write_text("secret")
    with pytest.raises(SettingsError, match="cannot be read"):
        await ActorSystem.start(**settings, before_join=(tmp_path / "password").unlink)
