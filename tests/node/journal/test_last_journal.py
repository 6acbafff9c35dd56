"""The record of the last journal in a lease store, as members and `tenure check` use it."""

import asyncio

import pytest

from bench.harness.etcd import EtcdCluster
from lease import LeaseUnavailableError
from node.persistence.hosting import last_journal, start_checks
from tests.node.journal.starts import CHANGED, member, warnings
from tests.support.checklist import check, shows
from tests.support.patience import open_urls_patiently
from tests.support.servers.apiserver import ApiServer
from tests.support.waiting import PATIENCE_S, until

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


async def run_until_recorded(journal, lease):
    async with member(journal, lease=lease, cluster_name=CLUSTER) as system:
        store, location = system.leases.store(), system.journal_state()["location"]
        async with asyncio.timeout(PATIENCE_S):
            while True:
                last = await last_journal.in_lease_store(store, CLUSTER)
                if last is not None and last.location == location:
                    return
                await asyncio.sleep(0.05)


def test_another_journal_fails_the_check_and_makes_a_member_warn(lease, tmp_path, capsys, caplog):
    first, second = (f"sqlite://{tmp_path}/{name}.db" for name in ("first", "second"))

    def checked(journal):
        flags = ("--found", "--cluster-name", CLUSTER, "--lease", lease, "--journal", journal)
        rows = check(capsys, *flags)
        assert shows(rows["lease-store"], "skipped", "can be read")
        return rows["journal"]

    def started(journal):
        asyncio.run(run_until_recorded(journal, lease))
        return [CHANGED in each for each in warnings(caplog)]

    assert shows(checked(first), "skipped", "can be created")
    assert [started(first), started(first)] == [[], []]
    assert shows(checked(first), "skipped", "can be written")
    assert shows(checked(second), "failed", f"last used the journal {first}")
    assert started(second) == [True]
    assert shows(checked(second), "skipped", "can be written")
    assert shows(checked(first), "failed", f"last used the journal {second}")


async def test_a_member_that_is_refused_the_record_warns_once_and_keeps_trying(
    tmp_path, monkeypatch, caplog
):
    read, attempts = last_journal.in_lease_store, []

    async def refuse_at_first(store, cluster):
        attempts.append(cluster)
        if len(attempts) < 6:
            raise LeaseUnavailableError(f"403 for attempt {len(attempts)}")
        return await read(store, cluster)

    monkeypatch.setattr(start_checks, "RETRY_S", 0.01)
    monkeypatch.setattr(last_journal, "in_lease_store", refuse_at_first)
    async with member(f"sqlite://{tmp_path}/j.db", lease=f"sqlite://{tmp_path}/leases.db"):
        await until(lambda: len(attempts) == 6)
    assert ["may go unnoticed" in each for each in warnings(caplog)] == [True]


@pytest.mark.kubernetes
def test_an_account_without_the_role_fails_the_check(kubernetes, tmp_path, capsys):
    kubernetes.must("POST", "/api/v1/namespaces", {"metadata": {"name": "no-role"}})
    token_file = kubernetes.token_file("tenure", kubernetes.service_token())
    lease = kubernetes.store_url(token_file, "no-role")
    rows = check(capsys, "--found", "--lease", lease, "--journal", f"sqlite://{tmp_path}/j.db")
    assert shows(rows["lease-store"], "failed", "403")
    assert shows(rows["journal"], "skipped", "does not tell which journal")
