"""A client key calls singletons and entities, can do nothing else, and can be rotated."""

from __future__ import annotations

import asyncio

import pytest
import zmq

import node
from gossip.membership import NodeId
from node import ActorSystem, Client
from node.network.transport import keys
from node.network.transport.client_key import ClientKey
from node.network.transport.cluster_key import derive
from node.network.transport.handshake import Hello, pack_hello
from node.network.transport.lanes import Lane
from node.network.transport.wire import DATA_VERSION_MAX
from node.settings.loader import load_settings
from tests.node.client import app
from tests.node.client.app import Add, Where
from tests.node.client.keys import Files, refusal, trust
from tests.node.client.raw_clients import HELLO, request, under_load
from tests.node.client.support import LONG_S, address, gateway
from tests.node.network.zeromq.secure_stage import NEW, OLD, KeyedStage, say
from tests.support.waiting import until


@pytest.fixture
def files(tmp_path):
    return Files(tmp_path)


def refused(member, lane):
    return member.counters().get(f"{lane.value}-refused-wrong-key", 0)


def ports(member):
    transport = member._node.transport
    control = derive(OLD).pair.public
    yield Lane.CONTROL, transport.control_port, control
    yield Lane.DATA, transport.data_port, transport.public_key


async def test_a_client_key_calls_actors_beside_a_client_with_the_cluster_key(cluster, files):
    host = await cluster.member(cluster_key=files.cluster)
    other = await cluster.member(cluster_key=files.cluster)
    client = await cluster.client(other, client_key=files.client)
    assert await client.singleton("counter").ask(Where(), LONG_S) == address(host)
    assert await client.entities("till").ask(Add(2), LONG_S) == 2
    former = await cluster.client(host, cluster_key=files.cluster)
    assert await former.entities("till").ask(Add(1), LONG_S) == 3


async def test_a_client_key_cannot_act_as_a_member(cluster, files, tmp_path):
    member = await cluster.member(cluster_key=files.cluster)
    member.spawn(app.Till, "secret", name="private")
    with pytest.raises(node.SettingsError, match="is a client key"):
        await ActorSystem(port=0, seeds=[address(member)], cluster_key=files.client).open()
    (key,) = ClientKey(files.client).keys
    assert OLD not in key.secret
    assert key.pair != derive(OLD).pair
    async with KeyedStage(tmp_path) as stage:
        for lane, port, server in ports(member):
            hello = Hello(NodeId("127.0.0.1", 9, 9), lane, 9, 0, 1, 1, DATA_VERSION_MAX, bytes(80))
            say(stage.dealer(port, own=key.pair, server=server)[0], pack_hello(hello))
            await until(lambda lane=lane: refused(member, lane))
            assert not member._node.transport._listeners[lane]._introduced
        dealer, _ = stage.dealer(port, own=key.pair, server=server)
        say(dealer, HELLO)
        say(dealer, request("/user/private", "till.where", []))
        await until(lambda: dealer.poll(0) and b"no actor" in dealer.recv())


async def test_a_client_key_cannot_continue_the_connection_of_a_member(
    cluster, files, tmp_path, monkeypatch
):
    monkeypatch.setattr("node.network.zeromq.listener._FORGET_AFTER_S", LONG_S)
    member = await cluster.member(cluster_key=files.cluster)
    lane, port, server = next(ports(member))
    listener = member._node.transport._listeners[lane]
    async with KeyedStage(tmp_path) as stage:
        peer, _ = stage.dealer(port, own=derive(OLD).pair, server=server)
        say(peer, pack_hello(Hello(NodeId("127.0.0.1", 9, 9), lane, 9, 0, 1, 1, DATA_VERSION_MAX)))
        await until(lambda: listener._introduced)
        (routing_id,) = listener._introduced
    await until(lambda: listener._to_check)
    (key,) = ClientKey(files.client).keys
    async with KeyedStage(tmp_path) as stage, asyncio.timeout(LONG_S):
        while not refused(member, lane):  # libzmq may not have released the id yet
            options = {zmq.ROUTING_ID: routing_id}
            say(stage.dealer(port, own=key.pair, server=server, options=options)[0], b"frame")
            await asyncio.sleep(0.1)


@pytest.mark.slow
async def test_a_rotation_fails_no_ask_and_revokes_the_old_client_key(cluster, files, tmp_path):
    leaked = tmp_path / "leaked.key"
    assert files.keygen(leaked) == 0
    members = [await cluster.member(cluster_key=files.cluster) for _ in range(2)]
    client = await cluster.client(*members, client_key=files.client)
    stale = await cluster.client(members[0], client_key=leaked)
    await stale.singleton("counter").ask(Where(), LONG_S)
    transports = [each._node.transport for each in members]
    holders = [
        *(each._security._shared for each in transports),
        client._dispatcher._locator._shared,
    ]
    tables = [listener._clients for each in transports for listener in each._listeners.values()]

    async def step(*secrets):
        files.write(*secrets)
        assert files.keygen(files.client) == 0
        wanted = [derive(secret).fingerprint for secret in secrets]
        await until(lambda: all([key.fingerprint for key in h.keys] == wanted for h in holders))

    def keys_in_use():
        return [key for table in tables for _, key in table._sessions.values()]

    async def rotate():
        await step(OLD, NEW)
        await step(NEW, OLD)
        await until(lambda: keys_in_use().count(derive(OLD).client_pair.public) == 1)  # `stale`
        await step(NEW)

    assert await under_load(client, rotate) <= set(map(address, members))
    await until(lambda: not stale.ready()[0])
    assert "another cluster_key" in await refusal(address(members[0]), client_key=leaked)


@pytest.mark.slow
async def test_a_key_directory_admits_the_keys_in_its_clients_file_only_as_clients(
    cluster, tmp_path
):
    own, other = tmp_path / "member", tmp_path / "client"
    member_line, client_line = keys.generate(own), keys.generate(other)
    trust(other, member_line)
    (own / "clients").write_text(client_line)
    member = await cluster.member(keys=own)
    client = await cluster.client(member, keys=other)
    assert await client.singleton("counter").ask(Add(1), LONG_S) == 1
    async with KeyedStage(tmp_path) as stage:
        trust(other, client_line, f"{member_line} {address(member)}")
        joiner = await stage.node(other, 0, 9)
        joiner.transport.send_control(member.cluster.self_id, b"join")
        await until(lambda: refused(member, Lane.CONTROL))
    (own / "clients").unlink()
    await until(lambda: len(gateway(member)._sessions) == 0)


def test_keygen_replaces_nothing_but_a_client_key(files, tmp_path, capsys):
    assert files.client.stat().st_mode & 0o777 == 0o600
    capsys.readouterr()
    assert files.keygen("-") == 0
    assert capsys.readouterr().out == files.client.read_text()
    for target, text in ((files.cluster, "not a client key"), (tmp_path / "no/x", "cannot write")):
        assert files.keygen(target) == 2
        assert text in capsys.readouterr().err
    assert files.cluster.read_text() == f"{OLD}\n"
    files.cluster.unlink()
    assert files.keygen(files.client) == 2
    assert "does not exist" in capsys.readouterr().err
    assert [each.name for each in tmp_path.iterdir()] == ["client.key"]


async def test_a_wrong_client_key_is_explained_and_not_shown(cluster, files):
    text = files.client.read_text()
    files.client.write_text(text[:-9])
    for value in (files.cluster, files.client, text, text.splitlines()[1], "", 5):
        with pytest.raises(node.SettingsError, match="client_key") as error:
            await cluster.client("127.0.0.1:1", client_key=value)
        assert OLD not in str(error.value)
        assert text[-40:-9] not in str(error.value)


def test_members_and_clients_can_share_their_configuration(tmp_path, monkeypatch):
    config = tmp_path / "shared.toml"
    config.write_text('seeds = ["127.0.0.1:1"]\ncluster_key = "a.key"\nclient_key = "b.key"\n')
    assert Client.from_environment(config).settings.client_key == "b.key"
    monkeypatch.setenv("TENURE_CLIENT_KEY", "c.key")
    assert Client.from_environment(config).settings.client_key == "c.key"
    member = load_settings({"port": 0}, {"TENURE_CLIENT_KEY": "c.key"}, str(config))
    assert member.cluster_key == "a.key"
