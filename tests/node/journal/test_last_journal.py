"""The records of the last journal, as members and `tenure check` use them."""

import asyncio
import contextlib

import pytest

from bench.harness.etcd import EtcdCluster
from lease import LeaseUnavailableError
from lease.sqlite import SqliteStore
from node import Actor, ActorFailedError, ActorSystem, JournalError, JournalUnavailableError
from node.cli.journal_copy import copy
from node.persistence.hosting import start_checks
from tests.node.journal.starts import (
    CHANGED,
    Page,
    adopt,
    ask_spawned,
    identity_of,
    member,
    refusal,
    visit,
    warnings,
)
from tests.node.persistence.accounts import Account, Balance, Deposit
from tests.support.checklist import check, shows
from tests.support.patience import open_urls_patiently
from tests.support.servers.apiserver import ApiServer
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.slow, pytest.mark.core]

MEMBER = {"port": 0, "found": True}
CLUSTER = "My_Shop"  # not a valid name of a Kubernetes object


@pytest.fixture(scope="module")
def etcd(tmp_path_factory):
    with EtcdCluster(tmp_path_factory.mktemp("etcd")) as running:
        yield running


@pytest.fixture(scope="module")
def kubernetes(tmp_path_factory):
    running = ApiServer(tmp_path_factory.mktemp("apiserver"))
    try:
        yield running.start()
    finally:
        running.stop()


@pytest.fixture(
    params=[
        pytest.param("etcd", marks=pytest.mark.etcd),
        pytest.param("kubernetes", marks=pytest.mark.kubernetes),
    ]
)
def lease(request, monkeypatch):
    """The store's URL. Its Kubernetes account has only the role of the manual and the chart."""
    open_urls_patiently(monkeypatch)
    server = request.getfixturevalue(request.param)
    if request.param == "etcd":
        return server.store_url
    return server.store_url(server.token_file("tenure", server.service_token()))


@pytest.fixture
def first(tmp_path):
    return f"sqlite://{tmp_path}/first.db"


@pytest.fixture
def second(tmp_path):
    return f"sqlite://{tmp_path}/second.db"


@pytest.fixture
def leases(tmp_path):
    return f"sqlite://{tmp_path}/leases.db"


@contextlib.contextmanager
def forbidden(monkeypatch, method):
    """Refuse the record, as a Kubernetes role with `resourceNames` does."""
    allowed = getattr(SqliteStore, method)

    async def guarded(store, subject, **options):
        if getattr(subject, "name", subject).endswith("/last-journal"):
            raise LeaseUnavailableError("403 Forbidden")
        return await allowed(store, subject, **options)

    with monkeypatch.context() as patch:
        patch.setattr(SqliteStore, method, guarded)
        yield


def test_another_journal_fails_the_check_and_is_refused(lease, first, second, capsys):
    def checked(journal):
        flags = ("--found", "--cluster-name", CLUSTER, "--lease", lease, "--journal", journal)
        rows = check(capsys, *flags)
        assert shows(rows["lease-store"], "skipped", "can be read")
        return rows["journal"]

    settings = {"lease": lease, "cluster_name": CLUSTER}
    assert shows(checked(first), "skipped", "can be created")
    assert asyncio.run(visit(first, **settings)) == 1
    assert shows(checked(second), "failed", f"{CHANGED} {first}")
    assert first in asyncio.run(refusal(second, **settings))
    assert shows(checked(second), "failed", f"{CHANGED} {first}")
    assert shows(checked(first), "skipped", "can be written")
    assert asyncio.run(visit(first, **settings)) == 2


async def test_the_default_journal_of_another_directory_is_refused(leases, tmp_path, monkeypatch):
    settings = {"port": 0, "store": leases, "cluster_name": "shop"}
    monkeypatch.chdir(tmp_path)
    async with ActorSystem(**settings) as system:
        assert await system.host(Page)["home"].visit.options(timeout_s=PATIENCE_S)() == 1
    (tmp_path / "container").mkdir()
    monkeypatch.chdir("container")
    async with ActorSystem(**settings) as system:
        system.host(Page)
        await until(lambda: f"{CHANGED} sqlite://{tmp_path}/journal.db" in system.ready()[1])
        assert not system.ready()[0]


@pytest.mark.parametrize("hosts", [True, False])
async def test_a_spawned_actor_does_not_serve_from_a_wrong_journal(first, second, leases, hosts):
    async def deposit(journal, amount):
        async with ActorSystem(**MEMBER, journal=journal, lease=leases) as system:
            if hosts:
                system.host(Page)
            account = system.spawn(Account, persistence_id="account/1")
            return await account.ask(Deposit(amount), PATIENCE_S)

    assert await deposit(first, 100) == 100
    with pytest.raises(ActorFailedError, match=f"{CHANGED} {first}"):
        await deposit(second, 1)
    assert await deposit(first, 1) == 101


async def test_a_wrong_journal_is_neither_read_nor_erased(first, second, leases):
    await ask_spawned(first, Deposit(1), **MEMBER, lease=leases)
    async with ActorSystem(journal=second, lease=leases) as system:
        for call in (system.journal.read, system.journal.erase):
            with pytest.raises(JournalError, match=CHANGED):
                await call("account")
    async with ActorSystem(journal=first, lease=leases) as system:
        assert await system.journal.erase("account", "1")


async def test_a_reader_does_not_wait_for_a_system_that_has_closed(first):
    async with ActorSystem(journal=first) as system:
        journal = system.journal
    with pytest.raises(JournalUnavailableError, match="closed"):
        await journal.read("account")


async def test_programs_that_share_only_their_leases_keep_their_journals(first, second, leases):
    for journal, total in ((first, 1), (second, 1), (first, 2)):
        assert await ask_spawned(journal, Deposit(1), lease=leases) == total


async def test_only_one_of_two_journals_that_start_together_is_used(first, second, leases):
    async with (
        ActorSystem(**MEMBER, journal=first, lease=leases) as one,
        ActorSystem(**MEMBER, journal=second, lease=leases) as other,
    ):
        for system in (one, other):
            await system.journal.read("account")  # both have found no record
        assert await one.spawn(Account, persistence_id="account/1").ask(Deposit(1), PATIENCE_S) == 1
        with pytest.raises(ActorFailedError, match=f"{CHANGED} {first}"):
            await other.spawn(Account, persistence_id="account/1").ask(Deposit(1), PATIENCE_S)


async def test_a_member_that_its_cluster_has_refused_starts_once_corrected(first, second, tmp_path):
    async with member(first) as oldest:
        await until(lambda: oldest.ready()[0])
        joining = {"port": 0, "seeds": [oldest.cluster.self_id.address], "state_dir": str(tmp_path)}
        async with ActorSystem(**joining, journal=second) as system:
            system.host(Page)
            await until(lambda: "the cluster uses the journal" in system.ready()[1])
            with pytest.raises(ActorFailedError, match="the cluster uses the journal"):
                await system.spawn(Account, persistence_id="account/1").ask(Balance(), PATIENCE_S)
        async with ActorSystem(**joining, journal=first) as system:
            assert await system.spawn(Account, persistence_id="account/1").ask(Balance()) == 0


async def test_a_lost_journal_is_replaced_and_later_copied(first, second, leases, tmp_path):
    settings = {"lease": leases, "state_dir": str(tmp_path / "state")}
    assert await visit(first, **settings) == 1
    lost = await identity_of(first)
    (tmp_path / "first.db").unlink()
    assert f"--replaces {lost}" in await refusal(first, **settings)
    assert await adopt(first, "--yes", "--replaces", lost, "--lease", leases) == 0
    assert await visit(first, **settings) == 1
    await copy(first, second, retires=True)
    assert await visit(second, **settings) == 2


@pytest.mark.parametrize("setting", ["lease", "state_dir"])
async def test_adopt_refuses_an_id_other_than_the_remembered_one(
    first, second, leases, tmp_path, monkeypatch, capsys, setting
):
    value = leases if setting == "lease" else str(tmp_path / "state")
    await visit(first, **{setting: value})
    lost, other = await identity_of(first), "0" * 32
    monkeypatch.setenv(f"TENURE_{setting.upper()}", value)
    assert await adopt(second, "--yes", "--replaces", other) == 2
    assert lost in capsys.readouterr().err
    assert not (tmp_path / "second.db").exists()
    assert await adopt(second, "--yes", "--replaces", lost) == 0
    # Another member's state directory may remember an earlier journal.
    assert await adopt(second, "--yes", "--replaces", other) == 0


async def test_the_copy_of_another_journal_is_refused(first, second, leases, tmp_path):
    its_copy = f"sqlite://{tmp_path}/copy.db"
    await visit(first, lease=leases)
    await visit(second, lease=leases, cluster_name="other")
    await copy(second, its_copy, retires=True)
    assert f"--replaces {await identity_of(first)}" in await refusal(its_copy, lease=leases)


async def test_the_source_of_a_copy_is_adopted_without_the_copys_id(
    first, second, leases, tmp_path
):
    settings = {"lease": leases, "state_dir": str(tmp_path / "state")}
    assert await visit(first, **settings) == 1
    await copy(first, second, retires=True)
    assert [await visit(second, **settings) for _ in range(2)] == [2, 3]
    assert await adopt(first, "--yes", "--lease", leases) == 0
    assert await visit(first, **settings) == 2


async def test_a_member_without_stored_state_needs_no_journal(first, second, leases):
    class Poller(Actor):
        def pre_start(self):
            started.append(self)

    started = []
    await visit(first, lease=leases)
    async with ActorSystem(**MEMBER, journal=second, lease=leases) as system:
        system.cluster.singleton.start(type_name="poller", actor=Poller)
        await until(lambda: started and system.ready()[0])


async def test_a_member_waits_for_the_record_and_says_so(first, leases, monkeypatch, caplog):
    async with contextlib.AsyncExitStack() as stack:
        with forbidden(monkeypatch, "read"):
            system = await stack.enter_async_context(member(first, lease=leases))
            await until(lambda: "record of the last journal" in caplog.text)
            is_ready, why = system.ready()
            assert (is_ready, "lease store" in why, "403" in why) == (False, True, True)
            with pytest.raises(JournalUnavailableError, match="403"):
                await system.journal.read("account")
        assert await system.entities(Page)["home"].visit.options(timeout_s=PATIENCE_S)() == 1
    assert len(warnings(caplog)) == 1


async def test_a_member_that_may_not_save_the_record_serves_and_keeps_trying(
    first, second, leases, monkeypatch, caplog
):
    async def is_recorded():
        return await system.leases.store().read("tenure/last-journal") is not None

    monkeypatch.setattr(start_checks, "RETRY_S", 0.01)
    async with member(first, lease=leases) as system:
        with forbidden(monkeypatch, "write"):
            assert await system.entities(Page)["home"].visit.options(timeout_s=PATIENCE_S)() == 1
            await until(lambda: "may go unnoticed" in caplog.text)
        async with asyncio.timeout(PATIENCE_S):
            while not await is_recorded():
                await asyncio.sleep(0.01)
    assert first in await refusal(second, lease=leases)


@pytest.mark.kubernetes
def test_an_account_without_the_role_fails_the_check(kubernetes, tmp_path, capsys):
    kubernetes.must("POST", "/api/v1/namespaces", {"metadata": {"name": "no-role"}})
    token_file = kubernetes.token_file("tenure", kubernetes.service_token())
    lease = kubernetes.store_url(token_file, "no-role")
    stores = ("--lease", lease, "--journal", f"sqlite://{tmp_path}/j.db")
    rows = check(capsys, "--found", "--cluster-name", CLUSTER, *stores)
    assert shows(rows["lease-store"], "failed", "403")
    assert shows(rows["journal"], "skipped", "does not tell which journal")
