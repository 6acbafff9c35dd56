"""`BlockingClient` and `tenure ask`, against a member on the test's event loop."""

from __future__ import annotations

import asyncio
import gc
import json
import sys
import threading
from datetime import timedelta

import pytest
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

import node
from bench.harness.ports import free_port
from bench.harness.processes import ROOT, clean_environment
from node import ActorSystem, BlockingClient, Client
from node.cli import ask as ask_command
from node.cli import entry
from node.client import worker
from tests.node.client.app import Add, Crash, Note, Notes, Till, Wait
from tests.node.client.support import LONG_S, address, gateway
from tests.node.management.traces import HEADERS, Recorder
from tests.support.waiting import until

FORKING = """
import os, sys
from node import BlockingClient
from node.client import api
from tests.node.client.app import Add

api.FLUSH_TIMEOUT_S = 60
counter = BlockingClient(seeds=[sys.argv[1]]).singleton("counter")
counter.ask(Add(1), 60)
for _ in range(2):
    if (pid := os.fork()) == 0:
        counter.ask(Add(10), 60)
        counter.tell(Add(100))
        sys.exit()
    assert os.waitpid(pid, 0)[1] == 0
    counter.ask(Add(1), 60)
counter.tell(Add(1000))
"""

POOL = """
import multiprocessing, sys
from node import ActorFailedError, BlockingClient
from tests.node.client.app import Add, Crash

till = BlockingClient(seeds=[sys.argv[1]], connect_timeout_s=60).entities("till")["a"]

def call(amount):
    return till.ask(Add(amount) if amount else Crash(), 60)

with multiprocessing.get_context("fork").Pool(1) as pool:
    try:
        pool.map_async(call, [0]).get(60)
    except ActorFailedError as error:
        print(error.text)
    print(pool.map_async(call, [2, 3]).get(60))
"""


def client_threads():
    return [each for each in threading.enumerate() if each.name == "tenure-client"]


async def test_a_blocking_client_takes_timedeltas(cluster):
    limit = timedelta(seconds=LONG_S)
    seeds = [address(await cluster.member())]

    def call():
        with BlockingClient(seeds=seeds, connect_timeout_s=limit, ask_timeout_s=limit) as client:
            tills = client.entities("till")
            tills.tell(Add(1, "a"), limit)
            tills.send(Add(1, "a"), limit)
            assert tills.ask(Add(1, "a"), limit) == 3
            with client.topic("news").subscribe(timeout_s=limit) as news:
                assert news.get(timedelta(milliseconds=1)) is None

    await asyncio.to_thread(call)


async def test_threads_share_a_blocking_client(cluster):
    client = BlockingClient(seeds=[address(await cluster.member())], connect_timeout_s=LONG_S)
    counter, tills = client.singleton("counter"), client.entities("till")
    assert client_threads() == []

    def call(name):
        tills.tell(Add(1, name))
        tills[name].send(Add(1))
        assert tills.ask(Add(1, name), LONG_S) == 3
        return [counter.ask(Add(1), LONG_S) for _ in range(20)]

    try:
        totals = await asyncio.gather(*(asyncio.to_thread(call, str(n)) for n in range(4)))
        assert sorted(total for each in totals for total in each) == list(range(1, 81))
        with pytest.raises(node.ActorFailedError, match="on purpose"):
            await asyncio.to_thread(counter.ask, Crash(), LONG_S)
        with pytest.raises(node.MessageError):
            counter.tell(Add("1"))
    finally:
        await asyncio.to_thread(client.close)
    assert client_threads() == []
    with pytest.raises(node.DeadActorError, match="closed"):
        counter.tell(Add(1))


async def test_closing_fails_the_calls_of_other_threads():
    client = BlockingClient(seeds=[f"127.0.0.1:{free_port()}"])
    asking = asyncio.ensure_future(asyncio.to_thread(client.singleton("c").ask, Wait(1), LONG_S))
    await until(lambda: len(client.runtime.ask_timers))
    client.close()
    with pytest.raises(node.DeadActorError, match="closed"):
        await asking


def test_an_unused_or_failed_client_leaves_no_thread():
    seeds = [f"127.0.0.1:{free_port()}"]
    with pytest.raises(node.ConnectError), BlockingClient(seeds=seeds, connect_timeout_s=0.05):
        pass
    assert not BlockingClient(seeds=seeds).ready()[0]
    gc.collect()
    for thread in client_threads():
        thread.join(LONG_S)
    assert client_threads() == []


async def output_of(program, member):
    process = await asyncio.create_subprocess_exec(
        *(sys.executable, "-c", program, address(member)),
        cwd=ROOT,
        env=clean_environment(),
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.PIPE,
    )
    try:
        output, errors = await asyncio.wait_for(process.communicate(), 200)
    finally:
        if process.returncode is None:
            process.kill()
    assert process.returncode == 0, errors
    assert b"Traceback" not in errors
    return output.decode()


@pytest.mark.slow
@pytest.mark.core
async def test_a_process_pool_raises_the_error_of_a_failed_call_and_goes_on(cluster):
    error, totals = (await output_of(POOL, await cluster.member())).splitlines()
    assert "on purpose" in error
    assert totals == "[2, 5]"


@pytest.mark.slow
async def test_forked_children_connect_themselves_and_exit_delivers_tells(cluster):
    member = await cluster.member()
    await output_of(FORKING, member)
    counter = member.cluster.singleton.start_proxy(type_name="counter")
    assert await counter.ask(Add(0), LONG_S) == 1223
    await until(lambda: len(gateway(member)._sessions) == 0)


async def test_a_tell_returns_once_a_member_has_it_or_a_warning_is_logged(
    cluster, hidden_data_ports, caplog, monkeypatch
):
    monkeypatch.setattr(worker, "GRACE_S", LONG_S)
    member = await cluster.member()
    balancer = await cluster.balancer(member.cluster.self_id.port)
    client = BlockingClient(seeds=[balancer.address])
    counter = client.singleton("counter")
    try:
        await asyncio.to_thread(counter.tell, Note(1), LONG_S)
        assert "still queued" not in caplog.text
        balancer.flowing.clear()
        await asyncio.to_thread(counter.tell, Note(2), 0.05)
        assert "still queued" in caplog.text
        await asyncio.to_thread(counter.tell, Note(3), 1e6)  # an outage delays only one tell
        balancer.flowing.set()
        assert await asyncio.to_thread(counter.ask, Notes(), LONG_S) == [1, 2, 3]
        await asyncio.to_thread(client.singleton("countr").tell, Note(4), 1e6)
        assert "a tell was dropped" in caplog.text
        with pytest.raises(ValueError, match="timeout_s=0"):
            counter.tell(Note(5), 0)
    finally:
        await asyncio.to_thread(client.close)


def test_calls_end_although_the_clients_thread_is_blocked(monkeypatch):
    client, released = BlockingClient(seeds=[f"127.0.0.1:{free_port()}"]), threading.Event()
    counter = client.singleton("counter")
    client.runtime.loop.call_soon_threadsafe(released.wait, LONG_S)
    try:
        with monkeypatch.context() as patch:
            patch.setattr(worker, "GRACE_S", 0.0)
            with pytest.raises(node.AskTimeoutError, match="thread is blocked"):
                counter.ask(Add(1), 0.01)
            for call in (counter.tell, counter.send):
                with pytest.raises(node.SendTimeoutError, match="thread is blocked"):
                    call(Add(1), 0.01)
    finally:
        released.set()
        client.close()


@pytest.mark.parametrize("is_closed", [False, True])
def test_a_second_event_loop_is_explained(is_closed):
    client, system = Client(seeds=[f"127.0.0.1:{free_port()}"]), ActorSystem()

    async def use():
        counter = client.singleton("counter")
        for call in (
            lambda: counter.ask(Add(1)),
            lambda: counter.send(Add(1)),
            lambda: counter.tell(Add(1)),
            lambda: till.ask(Add(1)),
            client.connected,
            client.close,
        ):
            with pytest.raises(node.WrongThreadError, match="open one in each event loop"):
                await call()

    with asyncio.Runner() as first, asyncio.Runner() as second:
        first.run(client.open(wait=False))
        first.run(system.open())
        till = system.spawn(Till, "here")
        if not is_closed:
            second.run(use())
        first.run(client.close())
        first.run(system.leave())
    if is_closed:
        with pytest.raises(node.WrongThreadError, match="which is closed"):
            asyncio.run(client.singleton("counter").ask(Add(1)))


async def test_a_trace_continues_from_a_thread_through_a_forwarding_member(
    cluster, hidden_data_ports
):
    recorder = Recorder()
    node.enable_tracing(await cluster.member(), recorder.provider)
    client = BlockingClient(seeds=[address(await cluster.member())])
    node.enable_tracing(client, recorder.provider)

    def request():
        context = TraceContextTextMapPropagator().extract(HEADERS)
        with recorder.provider.get_tracer("web").start_as_current_span("request", context):
            client.singleton("counter").ask(Add(1), LONG_S)
        client.close()

    await asyncio.to_thread(request)
    assert recorder.ancestry("handle till.add") == ["request", "ask till.add", "handle till.add"]


async def test_the_ask_command_sends_and_prints_json(cluster, capsys):
    seed = address(await cluster.member())

    async def ask(*arguments):
        argv = ["ask", "--seed", seed, "--timeout-s", "1m", *arguments]
        code = await asyncio.to_thread(entry.main, argv)
        output = capsys.readouterr()
        return code, json.loads(output.out) if code == 0 else output.err

    assert await ask("counter", "till.add", '{"amount": 2}') == (0, 2)
    assert await ask("till/a/b", "till.where") == (0, seed)
    assert await ask("till/7", "till.echo", '{"data": "YWJj", "times": 2}') == (0, "YWJjYWJj")
    for arguments, code, text in (
        (("counter", "till.add", '{"amont": 2}'), 1, "no field 'amont'; it has amount"),
        (("counter", "till.ad"), 1, "unknown message type 'till.ad'"),
        (("counter", "till.crash"), 1, "ZeroDivisionError: on purpose"),
        (("counter", "till.add", "{amount}"), 2, "not valid JSON"),
        (("counter", "till.add", "2"), 2, "a JSON object"),
        (("till/", "till.where"), 2, "invalid entity id"),
        (("countr", "till.where"), 66, "did you mean 'counter'"),
        (("counter", "till.where", "--cluster-name", "shop"), 69, "set cluster_name='tenure'"),
    ):
        found = await ask(*arguments)
        assert (found[0], text in found[1], found[1].count("\n")) == (code, True, 1), found


def test_the_ask_command_names_a_domain_error_once(monkeypatch, capsys):
    async def decline(*_):
        raise node.DomainError("CartFullError: limit=3")  # as decoded without its class

    monkeypatch.setattr(ask_command, "_ask", decline)
    assert ask_command.main(["--seed", "127.0.0.1", "cart/a", "cart.add"], {}) == 1
    assert capsys.readouterr().err == "tenure: CartFullError: limit=3\n"
