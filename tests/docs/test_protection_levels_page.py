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


@pytest.mark.parametrize("lost", ["a", "c"], ids=["the coordinator's member", "another member"])
def test_an_entity_waits_for_the_lease_only_with_its_coordinator(lost, expect_warning):
    expect_warning("unreachable")
    settings = Settings(
        protection="downing+lease", downing="witness-majority", lease="sqlite:leases.db"
    )

    def setup(system):
        system.host(Located, system.settings.name)

    with World(1, "a b c", settings=settings, setup=setup) as world:
        world.until_all_up().run_for(s=10)
        entities = world["b"].call(world.system("b").entities, Located)
        ids = {world.run(entities[each].host(), node="b"): each for each in "01234567"}
        world.crash(lost, silent=True)
        began = world.now
        assert world.run(entities[ids[lost]].host(), node="b", within_s=30) != lost
        waited_s = world.now - began
    terms = Windows()
    downed_s = [detection_s + terms.down_after_s for detection_s in terms.detection_s]
    least_s, most_s = (terms.ttl_s * 2 / 3, terms.ttl_s) if lost == "a" else downed_s
    assert least_s <= waited_s <= most_s + 0.5
