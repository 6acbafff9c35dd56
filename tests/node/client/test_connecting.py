"""How a client finds its cluster and authenticates, and how it reports a failure."""

from __future__ import annotations

import pytest

import node
from bench.harness.ports import free_port
from node import BlockingClient, Client
from node.network.transport import cluster_key, keys
from tests.node.client.app import Add, KeyedWhere, Where
from tests.node.client.keys import refusal, trust
from tests.node.client.support import LONG_S, address, gateway
from tests.support.waiting import until


@pytest.mark.parametrize(
    ("settings", "text"),
    [
        ({}, "needs seeds or a store"),
        ({"seeds": "127.0.0.1:1"}, "a list of strings"),
        ({"seeds": ["127.0.0.1:0"]}, "not port 0"),
        ({"seed": ["127.0.0.1:1"]}, "did you mean seeds"),
        ({"store": "redis://host"}, "store="),
        ({"seeds": ["127.0.0.1:1"], "connect_timeout_s": 0}, "connect_timeout_s=0"),
    ],
)
def test_invalid_settings_are_refused(settings, text):
    for cls in (Client, BlockingClient):
        with pytest.raises(node.SettingsError, match=text):
            cls(**settings)


def test_a_client_reads_a_members_configuration(tmp_path, monkeypatch):
    config = tmp_path / "member.toml"
    config.write_text('cluster_name = "shop"\nprotection = "downing"\nlease = "sqlite:x.db"\n')
    monkeypatch.setenv("TENURE_SEEDS", "127.0.0.1:1,127.0.0.1:2")
    settings = Client.from_environment(config, connect_timeout_s=1).settings
    assert (settings.cluster_name, settings.seeds) == ("shop", ("127.0.0.1:1", "127.0.0.1:2"))
    assert (settings.store, settings.connect_timeout_s) == (None, 1)
    monkeypatch.setenv("TENURE_DISCOVERY", "lease")
    assert BlockingClient.from_environment(config).settings.store == "sqlite:x.db"


async def test_a_wrong_cluster_name_fails_without_waiting_for_the_timeout(cluster):
    member = await cluster.member(cluster_name="shop")
    with pytest.raises(node.ConnectError, match=r"'tenure': .*set cluster_name='shop'"):
        await cluster.client(member)
    await until(lambda: len(gateway(member)._sessions) == 0)


async def test_dead_seeds_are_named_and_skipped(cluster):
    dead = [f"127.0.0.1:{free_port()}" for _ in range(3)]
    assert await refusal(dead[0]) == f"{dead[0]}: it does not accept connections"
    with pytest.raises(node.ConnectError, match=r"within 0\.1 s"):
        await cluster.client(*dead, connect_timeout_s=0.1)
    client = await cluster.client(*dead, await cluster.member())
    assert await client.singleton("counter").ask(Add(1), LONG_S) == 1


@pytest.mark.slow
async def test_members_are_found_through_the_store(cluster, tmp_path):
    store = f"sqlite://{tmp_path}/store.db"
    client = Client(store=store, connect_timeout_s=LONG_S)
    await client.open(wait=False)
    cluster.stack.push_async_callback(client.close)
    await until(lambda: "store" in client.ready()[1])
    member = await cluster.member(store=store)
    assert await client.singleton("counter").ask(Where(), LONG_S) == address(member)


@pytest.mark.slow
async def test_a_key_directory_admits_only_trusted_keys(cluster, tmp_path):
    own, other = tmp_path / "member", tmp_path / "client"
    member_line, client_line = keys.generate(own), keys.generate(other)
    member = await cluster.member(keys=own)
    seed = address(member)
    assert "keys" in await refusal(seed)
    assert "aborted the handshake" in await refusal(seed, keys=other)
    trust(other, member_line)
    assert f"add {client_line} to the members' trusted file" in await refusal(seed, keys=other)

    trust(own, member_line, client_line)
    client = Client(seeds=[seed], keys=other)
    await client.open(wait=False)
    cluster.stack.push_async_callback(client.close)
    assert await client.singleton("counter").ask(Add(1), LONG_S) == 1
    trust(own, member_line)
    await until(lambda: "does not trust" in client.ready()[1])
    assert len(gateway(member)._sessions) == 0


@pytest.mark.slow
async def test_a_cluster_key_admits_only_its_holders_and_can_be_rotated(cluster, tmp_path):
    path, wrong = tmp_path / "cluster.key", tmp_path / "wrong.key"
    old, new = cluster_key.generate_file(path), cluster_key.generate_file(wrong)
    member = await cluster.member(cluster_key=path)
    assert "another cluster_key" in await refusal(address(member), cluster_key=wrong)
    assert "keys" in await refusal(address(member))
    client = await cluster.client(member, cluster_key=path)
    counter = client.singleton("counter")
    assert await counter.ask(Add(1), LONG_S) == 1

    security = member._node.transport._security
    path.write_text(f"{new.secret}\n{old.secret}\n")
    await until(lambda: security.trusts(new.pair.public))
    late = await cluster.client(member, cluster_key=wrong)
    path.write_text(f"{new.secret}\n")
    await until(lambda: not security.trusts(old.pair.public))
    for each in (client, late):
        assert await each.singleton("counter").ask(KeyedWhere("k"), LONG_S) == address(member)


async def test_a_client_with_keys_names_a_member_without(cluster, tmp_path):
    keys.generate(tmp_path / "keys")
    assert "no keys" in await refusal(address(await cluster.member()), keys=tmp_path / "keys")
    with pytest.raises(node.SettingsError, match="does not exist"):
        await cluster.client("127.0.0.1:1", keys=tmp_path / "missing")
