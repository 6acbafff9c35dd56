"""A simulated cluster with a downing strategy and a singleton, for network partitions."""

from __future__ import annotations

import dataclasses
from typing import Any

from downing.events import ContactChanged, DowningDecided, DowningUnsettled
from node import ActorSystem
from node.settings.model import Settings
from node.testkit.sim_node import Where
from tests.scenarios.subject import LedgerWorld

FIVE = "a b c d e"
RESTART_S = 3.0


class Downing(LedgerWorld):
    """A world with a downing strategy. `roles` names the nodes that have the role `core`."""

    def __init__(
        self,
        nodes: int | str = FIVE,
        strategy: str = "keep-majority",
        seed: int = 1,
        *,
        roles: str = "",
        settings: Settings | None = None,
        **kw: Any,
    ) -> None:
        self.published: list[tuple[float, str, object]] = []
        self._core = roles.split()
        settings = settings or Settings()
        settings = dataclasses.replace(settings, downing=strategy, hand_over_timeout_s=10.0)
        super().__init__(seed, nodes, watch=False, settings=settings, **kw)

    def settings_of(self, where: Where) -> Settings:
        settings = super().settings_of(where)
        if self[where].name in self._core:
            settings = dataclasses.replace(settings, roles=("core",))
        return settings

    def host_ledger(self, system: ActorSystem) -> None:
        """Start the singleton and record downing events."""
        super().host_ledger(system)
        name = self.here().name

        def note(event: object) -> None:
            self.published.append((self.now, name, event))

        for kind in (ContactChanged, DowningDecided, DowningUnsettled):
            system.events.subscribe(kind, note)

    def ready(self) -> str:
        """Run until the singleton is hosted and all members agree. Return the host."""
        host = super().ready()
        self.run_for(s=3.0)
        return host

    def ready_with_separate_leader(self) -> str:
        """Like `ready`, but restart the leader so that it is not the host."""
        self.ready()
        self.restart("a")
        self.until_all_up()
        host = self.until_hosted()
        assert host != "a"
        self.run_for(s=3.0)
        return host

    @property
    def living(self) -> str:
        """The running nodes that are not shutting down, such as "c d e"."""
        return " ".join(node.name for node in self.nodes if node.running and node.ended is None)

    def events_of(self, kind: type, *, held: bool | None = None) -> list[tuple[float, str]]:
        """Return the time and node of each event of a kind. `held` filters contact events."""
        return [
            (at, name)
            for at, name, event in self.published
            if isinstance(event, kind) and (held is None or getattr(event, "held", None) is held)
        ]

    def codes(self, names: str) -> set[int | None]:
        """Return the exit codes of these nodes, with None for a running one."""
        return {node.ended.exit_code if node.ended else None for node in self._group(names)}

    def until_taken_over(self, *, within_s: float = 40.0) -> float:
        """Run until a new instance starts, and return the elapsed time."""
        began_at, before = self.now, len(self.log.instances)

        def taken_over() -> bool:
            return len(self.log.instances) > before

        self.run_until(taken_over, within_s=within_s)
        return self.now - began_at

    def last_step(self, host: str) -> float:
        """Return the time of the last step of the instance on `host`."""
        return max(s.at_s for s in self.log.steps if s.node == host and s.kind != "stop")

    def rejoin(self, names: str) -> None:
        """Restart these nodes after they exit, as a supervisor would."""
        for node in self._group(names):
            self.until_gone(node.name)
            self.restart(node, after_s=RESTART_S)

    def until_gone(self, names: str, *, within_s: float = 60.0) -> None:
        """Run until these processes have exited."""
        nodes = self._group(names)
        self.run_until(lambda: not any(node.running for node in nodes), within_s=within_s)

    def check_recovers(self, *, within_s: float = 60.0) -> None:
        """Run until there is one view and one active host, and check that no instances
        overlapped."""
        self.until_all_up(within_s=within_s)
        self.until_hosted(within_s=within_s)
        seen = len(self.log.steps)
        self.run_until(lambda: len(self.log.steps) > seen, within_s=20)
        assert self.log.overlaps() == []
