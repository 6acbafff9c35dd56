"""The partition of docs/protection-levels.md ends as shown, and entities follow its formulas."""

import pytest

from bench.failover.prediction import Windows
from node import Entity, Settings, query
from node.testkit import World
from tests.docs.pages import block, load

PAGE = "docs/protection-levels.md"


def test_only_level_none_runs_two_schedulers(capsys, expect_warning):
    expect_warning("unreachable")
    load(PAGE, "partition")
    printed = capsys.readouterr().out
    assert printed == block(PAGE, "partition-output")
    rows = [line.split()[-1] for line in printed.splitlines()]
    seconds = [
        list(zip(old, new, strict=True)) for old, new in zip(rows[1::3], rows[2::3], strict=True)
    ]
    assert [("#", "#") in each for each in seconds] == [True, False, False]
    none, downing, leased = (each.count((".", ".")) for each in seconds)
    assert 0 == none < downing < leased


class Located(Entity[None], name="levels-page-located", shard_count=8):
    def __init__(self, entity_id: str, member: str) -> None:
        self.member = member

    @query
    def host(self) -> str:
        return self.member


def wait_s(fault, host, **settings):
    """Return how long a call waits after `fault` has hit the entity's host, one of three."""

    def setup(system):
        system.host(Located, system.settings.name)

    with World(
        1, "a b c", settings=Settings(lease="sqlite:l.db", **settings), setup=setup
    ) as world:
        world.until_all_up().run_for(s=10)
        entities = world["b"].call(world.system("b").entities, Located)
        ids = {world.run(entities[each].host(), node="b"): each for each in "01234567"}
        fault(world, host)
        began = world.now
        assert world.run(entities[ids[host]].host(), node="b", within_s=30) != host
        return world.now - began


def lose(world, host):
    world.crash(host, silent=True)


def pause(world, host):
    world.pause(host, s=60)


@pytest.mark.parametrize("host", ["a", "c"], ids=["the coordinator's member", "another member"])
def test_an_entity_of_a_lost_machine_waits_for_contact_and_grace(host, expect_warning):
    expect_warning("unreachable")
    timings = Settings().downing_settings()
    least_s = timings.contact_s + timings.grace_s - timings.ping_interval_s
    assert least_s <= wait_s(lose, host) <= 5


@pytest.mark.parametrize(("fault", "strategy"), [(pause, "witness-majority"), (lose, "store")])
def test_the_slower_timing_is_detection_and_a_stable_view(fault, strategy, expect_warning):
    expect_warning("unreachable")
    terms = Windows()
    most_s = max(terms.detection_s) + terms.down_after_s
    assert terms.down_after_s < wait_s(fault, "a", downing=strategy) <= most_s
