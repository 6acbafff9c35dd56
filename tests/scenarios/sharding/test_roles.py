"""Members that start one singleton type with different roles, by mistake or in a rolling change.

The role that a member names affects neither whether another may host nor whether it is asked (I-35,
I-43).
"""

from __future__ import annotations

import dataclasses

import pytest

from node import ActorRef, ActorSystem
from node.settings.model import Settings
from node.testkit import StepLog, World, acting_max
from node.testkit.sim_node import Where
from tests.scenarios.subject import SUBJECT, Entry, Ledger
from tests.support.marks import slow_after_first

LEVELS = ["none", "keep-majority"]


class Mixed(World):
    """`roles` gives each node's own role and `asks` the role that it starts the type with.

    Nodes in `proxies` start only a proxy, with the given role.
    """

    def __init__(
        self,
        nodes: str,
        downing: str = "keep-majority",
        *,
        roles: dict[str, str] | None = None,
        asks: dict[str, str] | None = None,
        proxies: dict[str, str | None] | None = None,
        absent: str = "",
    ) -> None:
        self.roles, self.asks, self.proxies = roles or {}, asks or {}, proxies or {}
        self.refs: dict[str, ActorRef[Entry]] = {}
        self.taken: list[int] = []
        super().__init__(
            7, nodes, setup=self.begin, settings=Settings(downing=downing), one_host=True,
            absent=absent,
        )  # fmt: skip
        self.log = StepLog(self)

    def settings_of(self, where: Where) -> Settings:
        role = self.roles.get(self[where].name)
        return dataclasses.replace(super().settings_of(where), roles=(role,) if role else ())

    def begin(self, system: ActorSystem) -> None:
        name, singleton = self.here().name, system.cluster.singleton
        if name in self.proxies:
            ref = singleton.start_proxy(type_name=SUBJECT, role=self.proxies[name])
        else:
            ref = singleton.start(
                type_name=SUBJECT,
                actor=Ledger,
                args=(self.log, self.taken),
                role=self.asks.get(name),
            )
        self.refs[name] = ref

    @property
    def hosts(self) -> list[str]:
        """The nodes that run an instance."""
        return [instance.node for instance in self.log.running(SUBJECT)]

    def until_hosted(self, *, but: str = "", within_s: float = 20.0) -> str:
        """Run until a node that is not in `but` hosts, and return it."""
        self.run_until(
            lambda: any(host not in but.split() for host in self.hosts), within_s=within_s
        )
        return next(host for host in self.hosts if host not in but.split())

    def explain(self, name: str) -> str:
        """Return the node's explanation of the singleton's state."""
        (row,) = self[name].system.cluster.singletons_state()
        explanation: str = row["explain"]
        return explanation


@pytest.mark.parametrize("downing", slow_after_first(LEVELS))
@pytest.mark.parametrize("odd", slow_after_first(["d", "a"]))
def test_member_started_with_a_different_role_does_not_host_a_second_instance(
    downing: str, odd: str
) -> None:
    """This holds even if it has the lowest address."""
    with Mixed("a b c d", downing, roles={odd: "x"}, asks={odd: "x"}, absent=odd) as world:
        world.run_until(lambda: len(world.hosts) == 1, within_s=20)
        world.start(odd)
        world.until_all_up()
        world.run_for(s=30)
        assert acting_max(world.log.steps) == 1
        assert odd not in world.hosts
        assert "role" in world.explain(odd)
        for name in world.refs:
            assert world.run(world.refs[name].ask(Entry()), node=name) > 0
        for name in sorted({*"abcd"} - {odd}):
            world.leave(name)
        assert world.until_hosted() == odd, "it hosts once it is the last member"
        assert acting_max(world.log.steps) == 1


@pytest.mark.slow
@pytest.mark.parametrize("downing", LEVELS)
def test_rolling_role_change_never_yields_two_instances(downing: str) -> None:
    """Members with the role replace those without it, and asks succeed throughout."""
    new = dict.fromkeys("xyz", "role")
    with Mixed("a b c x y z", downing, roles=new, asks=new, absent="x y z") as world:
        world.run_until(lambda: len(world.hosts) == 1, within_s=20)
        for old, young in zip("abc", "xyz", strict=True):
            world.start(young)
            world.until_all_up()
            world.run_for(s=5)
            world.leave(old)
            world.run_for(s=5)
            assert world.run(world.refs[young].ask(Entry()), node=young) > 0
        assert set(world.hosts) <= {*"xyz"}
        assert acting_max(world.log.steps) == 1


@pytest.mark.parametrize("downing", slow_after_first(LEVELS))
@pytest.mark.parametrize("ends", slow_after_first(["crash", "leave"]))
@pytest.mark.parametrize("by", slow_after_first(["proxy", "start"]))
def test_unknown_role_on_one_member_does_not_delay_failover(
    downing: str, ends: str, by: str
) -> None:
    """That member never hosts, but its proxy still finds the host."""
    wrong = {"d": "nobody's"}
    asks, proxies = ({}, wrong) if by == "proxy" else (wrong, {})
    with Mixed("a b c d", downing, asks=asks, proxies=proxies) as world:
        world.until_all_up()
        host = world.until_hosted()
        assert world.run(world.refs["d"].ask(Entry()), node="d") > 0
        if ends == "crash":
            world.crash(host)
        else:
            world.leave(host)
        next_host = world.until_hosted(but=host, within_s=1.0)
        assert next_host != "d"
        assert world.run(world.refs["d"].ask(Entry()), node="d") > 0
        assert acting_max(world.log.steps) == 1


@pytest.mark.parametrize("seed", slow_after_first(range(6)))
def test_simultaneous_starts_with_different_roles_yield_one_instance(seed: int) -> None:
    """Neither member has seen the other's record yet."""
    roles = {"a": "x", "b": "y"}
    with Mixed("a b c", roles=roles, asks=roles, proxies={"c": None}) as world:
        world.run_for(s=0.001 * seed)
        world.until_all_up()
        world.until_hosted()
        world.run_for(s=30)
        assert acting_max(world.log.steps) == 1
