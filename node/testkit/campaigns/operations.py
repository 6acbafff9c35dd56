"""Faults of everyday operation on a healthy network, for the campaigns with and without stand-ins.

Each step ends with a reply to every member's calls, before anything is healed.
"""

import dataclasses
import random
from collections.abc import Callable

from downing.strategies import DownAll, KeepReferee, StaticQuorum
from node.settings.model import Settings
from node.testkit.stores import SimStore
from node.testkit.world import World

DEPLOY, KILLED, NO_JOURNAL = KINDS = ("differing settings", "killed container", "no journal")
ROLE = "worker"
ALL_UP_WITHIN_S = 90.0
HANG_S = 30.0  # longer than the timeout of a request to the journal


def tolerates_restarts(settings: Settings) -> bool:
    """Return whether the cluster outlives the crash of any one member."""
    return not isinstance(settings.strategy(), DownAll | KeepReferee | StaticQuorum)


class Operations:
    """`expect_replies(names, kind)` checks these members' calls after a fault of that kind."""

    def __init__(self, world: World, expect_replies: Callable[[list[str], str], None]) -> None:
        self._world = world
        self._expect_replies = expect_replies
        self._dice = random.Random(f"operations {world.seed}")
        self._changed: set[str] = set()  # the nodes whose next process has the new settings

    def vary(self, settings: Settings, name: str) -> Settings:
        """Return the settings for a node's next process."""
        if name not in self._changed:
            return settings
        return dataclasses.replace(
            settings,
            roles=(*settings.roles, ROLE),
            lease_ttl_s=0.7 * settings.lease_ttl_s,
            acquire_retry_interval_s=0.5 * settings.acquire_retry_interval_s,
        )

    @property
    def role(self) -> str | None:
        """The role with which the current process starts its types."""
        return ROLE if self._world.here().name in self._changed else None

    def play(self, kind: str, store: SimStore | None) -> None:
        """Play one of `KINDS`. `store` is the lease store, if there is one."""
        if kind == DEPLOY:
            self._deploy()
        elif kind == NO_JOURNAL:
            self._lose_journal(store)
        else:
            for _ in range(self._dice.randint(1, 2)):
                self._kill(self._draw_victim())

    def _by_age(self) -> list[str]:
        view = self._world.until_all_up(within_s=ALL_UP_WITHIN_S).running[0].view
        assert view is not None
        return [member.name for member in sorted(view.members, key=lambda each: each.age_key)]

    def _draw_victim(self) -> str:
        names = self._by_age()
        return self._dice.choice([names[0], self._dice.choice(names)])

    def _deploy(self) -> None:
        """The oldest member is killed before its turn, and the deploy may then be rolled back."""
        dice = self._dice
        oldest, *others = self._by_age()
        dice.shuffle(others)
        for name in others[dice.choice([0, 0, 1]) :]:
            self._replace(name)
        self._kill(oldest)
        self._replace(dice.choice([oldest, others[-1]]))

    def _replace(self, name: str) -> None:
        self._world.leave(name, within_s=ALL_UP_WITHIN_S)
        self._changed ^= {name}
        self._world.restart(name, after_s=self._dice.random())
        self._expect_replies(self._by_age(), DEPLOY)

    def _kill(self, name: str) -> None:
        """The supervisor dies with its container, which returns at the same address."""
        world = self._world
        others = [each for each in self._by_age() if each != name]
        world.run_for(s=self._dice.uniform(0.5, 1.5))
        world.supervisors.pop(name, None)
        down_s = self._dice.choice([0.0, 0.3, 1.0, 3.0])
        world.restart(name, after_s=down_s)
        world.run_for(s=down_s + 0.5)
        self._expect_replies(others, KILLED)

    def _lose_journal(self, store: SimStore | None) -> None:
        """One member cannot commit, and sometimes the lease store is in the same database."""
        dice, name = self._dice, self._draw_victim()
        faults = self._world.journal_faults(name)
        fault, value = dice.choice([("unavailable", True), ("full", True), ("delay_s", HANG_S)])
        healthy = getattr(faults, fault)
        setattr(faults, fault, value)
        if store is not None and dice.random() < 0.5:
            store.cut_off.add(name)
        for _ in range(2):  # nothing may move back
            self._expect_replies(self._by_age(), NO_JOURNAL)
            self._world.run_for(s=dice.uniform(0.0, 6.0))
        setattr(faults, fault, healthy)
        if store is not None:
            store.cut_off.discard(name)
