"""The shipped alert rules, on the metrics that simulated members export."""

import logging
import math

import pytest

from node import Actor, Settings
from node.management.metrics import exposition
from node.testkit import World
from tests.support import leaders
from tests.support.alert_rules import SCRAPE_S, Scrapes
from tests.support.leaders import ABSENT, ALERTED_S, ALERTS, FAILING

pytestmark = [pytest.mark.promtool, pytest.mark.core]
SETTINGS = Settings(protection="downing+lease", lease="sqlite:leases.db")


@pytest.fixture(autouse=True)
def _no_tracebacks(caplog):
    caplog.set_level(
        logging.CRITICAL, "node.actors"
    )  # Formatting them would take most of the time.


def scraped(world):
    """Scrape all members from now on."""
    scrapes = Scrapes()

    def metrics(node):
        return node.call(exposition, node.system).decode() if node.running else None

    world.every(SCRAPE_S, lambda: scrapes.add({node.name: metrics(node) for node in world.nodes}))
    return scrapes


def host_of(world, name):
    def hosts():
        return [
            node
            for node in world.running
            for row in node.call(node.system.cluster.singletons_state)
            if row["name"] == name and row["instance_id"]
        ]

    world.run_until(hosts)
    return hosts()[0]


def test_only_leaders_that_do_no_work_raise_alerts(tmp_path):
    with World(1, "a b", settings=SETTINGS, setup=leaders.setup) as world:
        scrapes = scraped(world.until_all_up())
        world.run_for(s=ALERTED_S)
        assert {"Request", "task Delegating.serve"} <= {each.during for each in world.failures}
    scrapes.check(tmp_path, ALERTS)


def test_the_alerts_fire_although_the_candidates_take_turns(tmp_path):
    def setup(system):
        leaders.start(system, "start-hangs", leaders.Hanging)
        leaders.start(system, "task-raises", leaders.Poller, 5.0, math.inf, [])

    with World(1, "a b c", settings=SETTINGS, setup=setup) as world:
        scrapes = scraped(world.until_all_up())
        for _ in range(3):
            world.run_for(s=ALERTED_S / 3)
            world.leave(host := host_of(world, "task-raises"))
            world.restart(host)
    scrapes.check(tmp_path, [(ABSENT, "start-hangs"), (FAILING, "task-raises")])


def test_a_failover_and_a_rollout_raise_no_alert(tmp_path):
    with World(1, "a b c", settings=SETTINGS, setup=leaders.healthy) as world:
        scrapes = scraped(world.until_all_up())
        world.run_for(s=55)  # The scrapes at 60 s then find no leader.
        world.crash(host := host_of(world, "idle"), silent=True)
        world.run_for(s=60)
        world.restart(host)
        world.until_all_up().run_for(s=120)
        world.deploy(leaders.healthy, rolling=True)
        world.run_for(s=240)
    scrapes.check(tmp_path, [])


def test_a_role_without_members_is_absent_and_not_failing(tmp_path):
    """The metrics cannot tell a role that is scaled to zero from one whose members have died."""

    def setup(system):
        system.cluster.singleton.start(type_name="nightly", actor=Actor, role="batch")

    with World(1, "a", settings=SETTINGS, setup=setup) as world:
        scrapes = scraped(world.until_all_up())
        world.run_for(s=ALERTED_S)
    scrapes.check(tmp_path, [(ABSENT, "nightly")])
