"""A client's ask has one outcome, and its message arrives whole."""

import asyncio
from unittest import mock

import pytest

from node import Actor, ActorSystem
from node.actors.calls import retrying
from node.client.session import Session
from tests.node.client.support import LONG_S
from tests.node.network.remote.releases import releases
from tests.scenarios.persistence.wallets import Busy, Change, NoFundsError, Wallet


@pytest.mark.slow
async def test_a_refused_withdrawal_is_not_debited_by_its_copy(cluster, monkeypatch):
    monkeypatch.setattr(retrying, "SILENCE_S", 0.0)
    notes = mock.Mock(handled=[])

    def setup(system: ActorSystem):
        system.cluster.singleton.start(type_name="wallet", actor=Wallet, args=("", notes))

    member = await cluster.member(setup, journal="memory:")
    wallet = (await cluster.client(member)).singleton("wallet")
    await wallet.ask(Change(0), LONG_S)
    wallet.tell(Busy(1.0))
    asks = wallet.ask(Change(-100, "w"), LONG_S), wallet.ask(Change(150), LONG_S)
    refusal, _ = await asyncio.gather(*asks, return_exceptions=True)
    assert isinstance(refusal, NoFundsError)
    assert await wallet.ask(Change(0), LONG_S) == 150
    assert await wallet.ask(Change(-100, "w"), LONG_S) == 50


@pytest.mark.usefixtures("hidden_data_ports")
async def test_a_field_that_the_clients_member_does_not_know_arrives(cluster, monkeypatch):
    loop, received, receive = asyncio.get_running_loop(), asyncio.Queue(), Session.receive

    class Till(Actor):
        def receive(self, message):
            received.put_nowait(message)

    def setup(system):
        system.cluster.singleton.start(type_name="till", actor=Till)

    await cluster.member(setup)
    till = (await cluster.client(await cluster.member(setup))).singleton("till")
    with releases() as registry:
        old = registry.load('@message("till.tip")\nclass Tip: cents: int')
        new = registry.load('@message("till.tip")\nclass Tip: cents: int; note: str = ""')

        def receive_as_old(session, data):
            with mock.patch.dict(registry.by_loop, {loop: old}):
                receive(session, data)

        registry.by_loop[loop] = new
        monkeypatch.setattr(Session, "receive", receive_as_old)
        till.tell(new.Tip(1, "told"))
        await till.send(new.Tip(2, "sent"))
        async with asyncio.timeout(LONG_S):
            assert [(await received.get()).note for _ in range(2)] == ["told", "sent"]
