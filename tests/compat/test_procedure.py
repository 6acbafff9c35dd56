"""The steps of `CHANGELOG.md` lose nothing, with real processes on PostgreSQL under load."""

import signal

import pytest

from bench.harness.facts import boottime_s
from bench.harness.processes import Members
from tests.compat import shop_app
from tests.compat.shops import check_logs, check_orders, restart, wait_for_orders
from tests.postgresql.conftest import schema, url
from tests.support.checklist import check
from tests.support.rolling_upgrade import Deployment, old_source

__all__ = ["old_source", "schema", "url"]

STAND_IN_S = 3.0  # enough for a promotion


def start_under_load(cluster):
    """Start the old members and a client of each version. Return the clients' settings."""
    for slot in "abc":
        cluster.start(slot, "old")
    settings = {"seeds": [each.address for each in cluster.running.values()]}
    for version in ("old", "new"):
        cluster.start_client(version, settings)
    wait_for_orders(cluster)
    return settings


def pause(cluster, slot):
    """Let the other members stand in for one that then returns."""
    paused = cluster.running[slot]
    others = {each: len(each.log()) for each in cluster.running.values() if each is not paused}
    alarm = f"go to stand-ins path={paused.address}"
    paused.signal(signal.SIGSTOP)
    cluster.wait("stand-ins start", lambda: any(alarm in e.log()[at:] for e, at in others.items()))
    cluster.members.wait_until(boottime_s() + STAND_IN_S)
    paused.signal(signal.SIGCONT)
    wait_for_orders(cluster)


@pytest.mark.postgresql
@pytest.mark.linux("the kernel reports the exit of a killed member")
@pytest.mark.parametrize(
    "level", ["downing", pytest.param("downing+lease", marks=pytest.mark.long)]
)
def test_an_upgrade_a_rollback_and_another_upgrade(level, old_source, url, tmp_path, capsys):
    flags = [f"--protection={level}", f"--journal={url}"]
    if level == "downing+lease":
        flags += [f"--lease={url}", "--downing=keep-majority", "--cluster-name=tenure"]

    def check_stored_data():
        rows = check(capsys, *flags, "--found", f"--app={shop_app.__name__}:setup")
        assert rows["stored-data"]["status"] == "ok", rows

    with Members(tmp_path) as members:
        cluster = Deployment(members, old_source, flags, application=shop_app)
        settings = start_under_load(cluster)

        check_stored_data()
        restart(cluster, "a", "new")
        restart(cluster, "b", "new")
        restart(cluster, "a", "new", kill=True)
        restart(cluster, "c", "old", kill=True)
        pause(cluster, "b")
        pause(cluster, "c")
        restart(cluster, "c", "new")
        for slot in "abc":
            restart(cluster, slot, "old")
        check_stored_data()
        for slot in "abc":
            restart(cluster, slot, "new")

        check_orders(cluster, settings, url)
        check_stored_data()
        for slot in "abc":
            cluster.terminate(slot)
    check_logs(cluster)


@pytest.mark.postgresql
def test_an_upgrade_with_a_full_stop(old_source, url, tmp_path):
    with Members(tmp_path) as members:
        flags = ["--protection=downing", f"--journal={url}"]
        cluster = Deployment(members, old_source, flags, application=shop_app)
        settings = start_under_load(cluster)
        for slot in "abc":
            cluster.terminate(slot)
        cluster.start_together("new")
        wait_for_orders(cluster)
        check_orders(cluster, settings, url)
        for slot in "abc":
            cluster.terminate(slot)
    check_logs(cluster)
