"""An embedded member says why it ended, and its service can react."""

import asyncio
import logging
import os
import signal
import sys

import aiohttp
import pytest

from bench.harness.ports import free_port
from gossip.events import PeerFrame
from gossip.membership import NodeId
from gossip.messages import Head, JoinRefused, RefusalKind
from lease import MemoryStore
from node import (
    Actor,
    ActorSystem,
    Ask,
    Client,
    DeadActorError,
    Entity,
    JoinRefusedError,
    MemberEndedError,
    Settings,
    command,
    embed,
    message,
    on,
    register_metrics,
    terminate_process,
)
from node.settings.process_ends import SPARED_PID
from node.testkit import World
from tests.support.waiting import until

ALONE = Settings(port=0, found=True, journal="memory:")
BLOCK_ENDS_S = 0.02


@message("embedding.ping", idempotency_key="key")
class Ping(Ask[int]):
    key: str | None = None


class Pong(Actor):
    def __init__(self, _id=None):
        pass

    @on(Ping)
    def ping(self, _msg):
        return 1


class Tally(Entity[int], name="embedding.tally"):
    @command
    def add(self) -> None:
        self.state += 1


@pytest.fixture
def sigterms(monkeypatch):
    """The signals that this process gets, while the defaults apply as they do outside pytest."""
    monkeypatch.delattr(sys, SPARED_PID)
    monkeypatch.setattr("node.management.embedding.BLOCK_ENDS_S", BLOCK_ENDS_S)
    received = []
    before = signal.signal(signal.SIGTERM, lambda number, _: received.append(number))
    yield received
    signal.signal(signal.SIGTERM, before)


async def down(system):
    await system.cluster.up()
    await system.cluster.down(system.cluster.self_id.address)
    return await system.terminated


async def outlast_the_default():
    """Timers fire in order, so a stall cannot shorten this."""
    for _ in range(3):
        await asyncio.sleep(BLOCK_ENDS_S)


def reasons(caplog):
    return [each.reason for each in caplog.records if each.getMessage() == "member ended"]


async def test_a_refused_member_raises_and_logs_the_reason(caplog):
    async with ActorSystem(port=0, found=True, protection="downing") as seed:
        await seed.cluster.up()
        seeds = [seed.cluster.self_id.address]
        async with ActorSystem(port=0, seeds=seeds, protection="none") as system:
            for _ in range(2):
                with pytest.raises(JoinRefusedError, match="keep-majority") as caught:
                    await system.cluster.up(timeout_s=200)
    assert reasons(caplog) == [str(caught.value)]
    (record,) = [each for each in caplog.records if each.getMessage() == "member ended"]
    assert str(caught.value) in logging.Formatter().format(record)


async def test_several_refusals_in_one_frame_end_the_member_once(caplog):
    """A seed that is slow to read finds several join requests, and refuses each."""
    seed = NodeId("127.0.0.1", free_port(), 7)
    async with ActorSystem(port=0, seeds=[seed.address]) as system:
        await until(lambda: system.counters().get("control_links_dialled"))
        refusal = JoinRefused(kind=RefusalKind.AGREEMENT, reason="another strategy")
        system.daemon.feed(PeerFrame(seed, Head(cluster_id=1), (refusal,) * 3))
        ended = await system.terminated
    assert reasons(caplog) == [ended.reason]


def test_a_member_that_a_strategy_downs_logs_the_reason(caplog):
    with World(seed=1, nodes="a b c", settings=Settings(protection="downing")) as world:
        world.until_all_up().run_for(s=2)
        world.pause("c", s=25)
        world.run_for(s=40)
        assert reasons(caplog) == [world["c"].ended.reason]


async def test_every_call_on_a_downed_member_fails_without_waiting():
    async with ActorSystem(port=0, found=True) as system:
        refs = [
            system.cluster.singleton.start(type_name="one", actor=Pong),
            system.cluster.sharding.start(type_name="many", actor=Pong)["x"],
            system.spawn(Pong, name="pong"),
            system.resolve(f"127.0.0.1:{free_port()}/user/pong"),
        ]
        await system.cluster.up()
        await system.cluster.down(system.cluster.self_id.address)
        await system.terminated
        with pytest.raises(MemberEndedError, match="down"):
            await system.cluster.up()
        for ref in refs:
            for ping in (Ping(), Ping("key")):
                with pytest.raises(DeadActorError):
                    await ref.ask(ping, timeout_s=20)
        for ref in refs[:2]:
            with pytest.raises(DeadActorError, match=r"has ended \(downed"):
                await ref.ask(Ping(), timeout_s=20)


async def test_embed_loads_the_environment_and_serves_the_api(monkeypatch):
    http = f"127.0.0.1:{free_port()}"
    for name, value in {"PORT": "0", "FOUND": "on", "HTTP": http}.items():
        monkeypatch.setenv(f"TENURE_{name}", value)
    seen = []
    async with embed(setup=seen.append, on_end=seen.append) as system:
        await system.cluster.up()
        async with aiohttp.ClientSession() as web, web.get(f"http://{http}/health/ready") as reply:
            assert reply.status == 200
    assert (await system.terminated).exit_code == 0
    assert seen == [system]
    with pytest.raises(MemberEndedError, match="left"):
        await system.cluster.up()


async def test_a_failed_member_ends_its_service_by_default(sigterms):
    async with embed(ALONE) as system:
        await down(system)
        await until(lambda: sigterms)


async def test_a_setup_that_fails_after_its_yield_ends_the_service_and_frees_no_lease(sigterms):
    fails, store = asyncio.Event(), MemoryStore()

    async def fail():
        await fails.wait()
        raise OSError("the pool is gone")

    async def setup(_system):
        async with asyncio.TaskGroup() as group:
            group.create_task(fail())
            yield

    async def serve():
        async with embed(ALONE, setup=setup) as system:
            assert await system.lease("report", store=store).acquire()
            fails.set()
            await until(lambda: sigterms)

    with pytest.raises(ExceptionGroup):
        await serve()
    assert sigterms
    assert not (await store.read("report")).free


@pytest.mark.parametrize("options", [{}, {"on_end": terminate_process}], ids=["default", "given"])
async def test_a_service_that_cancels_all_tasks_ends(options, sigterms, monkeypatch):
    monkeypatch.setattr("node.actors.service_tasks.EXIT_S", 0)
    others = asyncio.all_tasks()
    async with embed(ALONE, setup=[Tally], **options) as system:
        await system.entities(Tally)["a"].add()
        for task in asyncio.all_tasks() - others:
            task.cancel()
        await until(lambda: sigterms)
    assert (await system.terminated).exit_code == 70


@pytest.mark.parametrize("on_end", [None, lambda _: None], ids=["none", "own"])
async def test_on_end_replaces_the_default(on_end, sigterms):
    async with embed(ALONE, on_end=on_end) as system:
        await down(system)
        await outlast_the_default()
    assert not sigterms


@pytest.mark.parametrize("options", [{}, {"on_end": terminate_process}], ids=["default", "given"])
async def test_only_the_default_spares_pytest(options, sigterms, monkeypatch):
    monkeypatch.setattr(sys, SPARED_PID, os.getpid(), raising=False)
    async with embed(ALONE, **options) as system:
        await down(system)
        await outlast_the_default()
        await until(lambda: bool(sigterms) == bool(options))


async def test_a_program_may_leave_and_go_on(sigterms):
    async with embed(ALONE) as system:
        await system.leave()
        await outlast_the_default()
    assert not sigterms


async def test_a_program_that_awaits_the_end_keeps_its_result(sigterms):
    async with embed(ALONE) as system:
        assert (await down(system)).exit_code == 11
    await outlast_the_default()
    assert not sigterms


async def test_a_program_that_fails_of_the_end_keeps_its_exception(sigterms):
    async def main():
        async with embed(ALONE) as system:
            await down(system)
            await system.cluster.up()

    with pytest.raises(MemberEndedError):
        await main()
    await outlast_the_default()
    assert not sigterms


async def test_a_program_may_cancel_all_tasks_when_it_is_done(sigterms):
    others = asyncio.all_tasks()
    async with embed(ALONE, setup=[Tally]) as system:
        await system.entities(Tally)["a"].add()
        for task in asyncio.all_tasks() - others:
            task.cancel()
    await outlast_the_default()
    assert ((await system.terminated).exit_code, sigterms) == (0, [])


async def test_on_end_begins_even_if_the_block_ends_with_the_member():
    seen = []

    async def on_end(ended):
        seen.append(ended)
        await asyncio.Event().wait()

    async with embed(ALONE, on_end=on_end) as system:
        ended = await down(system)
    assert seen == [ended]


async def test_an_ignored_protection_level_is_reported(monkeypatch, caplog):
    monkeypatch.setenv("TENURE_PROTECTION", "none")
    async with ActorSystem(port=0, found=True):
        pass
    warnings = [each for each in caplog.records if each.levelno == logging.WARNING]
    assert "TENURE_PROTECTION" in [vars(each).get("variables") for each in warnings]


def test_a_client_cannot_register_metrics():
    with pytest.raises(TypeError, match="got Client: only members have metrics"):
        register_metrics(Client(seeds=["127.0.0.1"]))


def test_an_entity_id_of_another_type_is_shown_as_it_is():
    with World(seed=1, nodes="a b") as world:
        entities = world.system("a").cluster.sharding.start(type_name="many", actor=Pong)
        with pytest.raises(ValueError, match="invalid entity id 7: expected a string"):
            entities[7]
