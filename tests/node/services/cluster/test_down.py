"""Manual downing, the downing state that operators see, and mismatched downing settings."""

from __future__ import annotations

import asyncio
import dataclasses
from pathlib import Path
from typing import Any

import pytest

from gossip.membership import MembershipView, Status
from node.settings.model import Settings
from node.system.actor_system import ActorSystem
from node.testkit import StepLog, Subject, World
from node.testkit.sim_node import Where
from tests.support.marks import slow_after_first

LEVELS = ("keep-majority", "none")


def converged(world: World) -> None:
    """Run until every member sees all members up."""
    world.until_all_up()
    world.run_for(s=3)


def start_down(
    world: World, by: str, target: str, *, timeout_s: float = 30.0
) -> asyncio.Task[None]:
    """Start downing `target` from node `by`, and return the task."""
    node = world[by]
    cluster = world.system(by).cluster
    address = world[target].address
    work = cluster.down(address, timeout_s=timeout_s)
    return node.call(lambda: node.loop.create_task(work, name="down"))


@pytest.mark.parametrize("downing", slow_after_first(LEVELS))
@pytest.mark.parametrize("by", slow_after_first(["a", "b"]))
@pytest.mark.parametrize("target", slow_after_first(["c", "a"]))
def test_downed_reachable_member_exits_with_11(downing: str, by: str, target: str) -> None:
    """The request comes from the leader, another member or the target itself."""
    with World(seed=3, nodes="a b c d", settings=Settings(downing=downing)) as world:
        converged(world)
        begun_s = world.now
        request = start_down(world, by, target)
        world.run_until(lambda: not world[target].running and request.done())
        assert request.exception() is None
        ended = world[target].ended
        assert ended is not None
        assert ended.exit_code == 11
        assert "an operator ordered it" in ended.reason
        if (downing, by) == ("none", target):
            # The target exits without notifying its peers. With no strategy, a second request is
            # needed.
            other = start_down(world, "b", target)
            world.run_until(other.done)
        world.until_all_up(within_s=15)
        assert len(world.running) == 3
        assert world.now - begun_s < 15, "downing waited for a timeout"


@pytest.mark.parametrize("by", slow_after_first(["b", "c"]))
def test_an_unreachable_member_is_downed_by_promises(by: str) -> None:
    """The request takes effect before the strategy would decide. The member exits on healing."""
    settings = Settings(downing="keep-majority", down_after_s=60.0)
    with World(seed=5, nodes="a b c d", settings=settings) as world:
        converged(world)
        world.run_for(s=60)  # the grants of the pings after the last join last nearly that long
        world.partition("a | b c d")
        world.run_until(lambda: all(bool(v and v.unreachable) for v in others(world)))
        request = start_down(world, by, "a")
        world.run_until(request.done, within_s=10)
        assert request.exception() is None
        world.run_until(lambda: all(v is not None and len(v.members) == 3 for v in others(world)))
        world.heal_all()
        world.run_until(lambda: world["a"].ended is not None, within_s=60)
        ended = world["a"].ended
        assert ended is not None
        assert ended.exit_code == 11


def others(world: World) -> list[MembershipView | None]:
    """Return the views of b, c and d."""
    return [world[name].view for name in "bcd"]


def test_at_level_none_an_unreachable_member_is_downed_at_once() -> None:
    with World(seed=5, nodes="a b c", settings=Settings(protection="none")) as world:
        converged(world)
        world.partition("c | a b")
        world.run_until(lambda: bool(world["b"].view and world["b"].view.unreachable))
        shown = world.system("b").cluster.state()["downing"]
        assert (shown["strategy"], shown["contact"]) == ("none", None)
        assert "`tenure down ADDRESS`" in shown["explain"]
        request = start_down(world, "b", "c")
        world.run_until(request.done, within_s=5)
        assert request.exception() is None
        view = world["b"].view
        assert view is not None
        member = next((m for m in view.members if m.id.address == world["c"].address), None)
        assert member is None or member.status is Status.DOWN


def test_downing_a_non_member_raises_and_lists_the_members() -> None:
    with World(seed=1, nodes="a b", settings=Settings(downing="down-all")) as world:
        converged(world)
        node, cluster = world["a"], world.system("a").cluster
        work = cluster.down("10.9.9.9:1")
        request = node.call(lambda: node.loop.create_task(work, name="down"))
        world.run_until(request.done)
        with pytest.raises(LookupError, match=rf"members are: .*{world['b'].address}"):
            request.result()


def test_down_request_in_a_minority_times_out_with_the_reason() -> None:
    settings = Settings(downing="keep-majority", down_after_s=60.0)
    with World(seed=1, nodes="a b c", settings=settings) as world:
        converged(world)
        world.partition("a | b c")
        world.run_until(lambda: len(world["a"].view.unreachable) == 2 if world["a"].view else False)
        request = start_down(world, "a", "b", timeout_s=5.0)
        world.run_until(request.done, within_s=10)
        with pytest.raises(TimeoutError, match=r"is not down after 5 s: unreachable: "):
            request.result()
        assert world["b"].ended is None


def test_an_instance_without_contact_is_shown_as_suspended() -> None:
    """The state includes the reason, and the instance resumes when contact returns."""
    log: StepLog | None = None

    def setup(system: ActorSystem) -> None:
        system.cluster.singleton.start(type_name="subject", actor=Subject, args=(log,))

    settings = Settings(downing="keep-majority")
    with World(seed=1, nodes="a b c", settings=settings, setup=setup) as world:
        log = StepLog(world)
        converged(world)
        system = world.system("a")
        (row,) = system.cluster.singletons_state()
        contact = system.cluster.state()["downing"]["contact"]
        assert (row["state"], contact["asked"], contact["held"]) == ("running", True, True)
        assert 0 < contact["for_s"] <= 2.5
        world.partition("a | b c")
        world.run_for(s=3)
        (row,) = system.cluster.singletons_state()
        assert row["state"] == "suspended"
        assert row["instance_id"] is not None
        assert "is suspended: too few members grant contact" in row["explain"]
        ready, why = system.ready()
        assert ready, "plain actors work, and a restart would not help"
        assert "up, but singletons and entities are suspended: too few" in why
        assert system.counters()["downing: contact-lost"] == 1
        contact = system.cluster.state()["downing"]["contact"]
        assert (contact["held"], contact["for_s"]) == (False, 0.0)
        world.heal_all()
        world.run_for(s=1)
        (row,) = system.cluster.singletons_state()
        assert row["state"] == "running"


def test_downed_member_is_not_ready_and_reports_why() -> None:
    """This holds from the notification until the member exits."""
    seen: set[tuple[bool, str]] = set()
    with World(seed=3, nodes="a b c", settings=Settings(downing="keep-majority")) as world:
        converged(world)
        system = world.system("c")
        assert system.ready() == (True, "up")
        address = world["a"].address
        start_down(world, "a", "c")

        def ended() -> bool:
            seen.add(system.ready())
            return not world["c"].running

        world.run_until(ended)
        downed = f"ending: downed: decided by {address}: an operator ordered it"
        assert (False, downed) in seen
        assert seen <= {(True, "up"), (False, downed)}


def test_lease_majority_without_a_store_is_a_warning(tmp_path: Path) -> None:
    for lease, count in ((None, 1), (f"sqlite://{tmp_path}/leases.db", 0)):
        settings = Settings(downing="lease-majority", lease=lease)
        with World(seed=1, nodes="a b c", settings=settings) as world:
            converged(world)
            warnings = world.system("a").cluster.state()["downing"]["warnings"]
            assert len([text for text in warnings if "no lease store" in text]) == count


class Mixed(World):
    """A world in which c starts with different settings."""

    def __init__(self, settings: Settings, other: dict[str, Any]) -> None:
        super().__init__(seed=1, nodes="a b c", settings=settings)
        self.other = other

    def settings_of(self, where: Where) -> Settings:
        settings = super().settings_of(where)
        return dataclasses.replace(settings, **self.other) if settings.name == "c" else settings


@pytest.mark.parametrize(
    ("other", "fragments"),
    [
        ({"downing": "keep-oldest"}, ("downing", "keep-majority", "keep-oldest")),
        ({"downing": "keep-majority:role=core"}, ("downing", "keep-majority:role=core")),
        ({"downing": "none"}, ("downing", "keep-majority", "none")),
        ({"down_after_s": 7.0}, ("down_after_s", "5", "7")),
        ({"contact_s": 2.0}, ("contact_s", "2.5", "2")),
        (
            {"downing": "lease-majority", "lease": "sqlite:///tmp/tenure-leases.db"},
            ("lease=sqlite:///tmp/tenure-leases.db", "lease=-"),
        ),
    ],
)
def test_join_with_different_downing_settings_is_refused(
    other: dict[str, Any], fragments: tuple[str, ...]
) -> None:
    """I-104: two strategies could let both sides of a partition survive."""
    with Mixed(Settings(downing="keep-majority"), other) as world:
        world.run_until(lambda: world["c"].ended is not None, within_s=30)
        ended = world["c"].ended
        assert ended is not None
        assert ended.exit_code == 3
        for fragment in fragments:
            assert fragment in ended.reason
