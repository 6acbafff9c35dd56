"""A cluster with a leased singleton, and a ledger that checks fencing tokens."""

from __future__ import annotations

from typing import Any

from node import ActorSystem
from node.settings.model import Settings
from node.testkit.stores import SimStore
from singleton.events import UniquenessNotProven
from tests.scenarios.subject import SUBJECT, Ledger, LedgerWorld

TTL_S = 6.0
RETRY_S = 2.0


class Leased(LedgerWorld):
    """Every node hosts the ledger, under one lease."""

    def __init__(
        self, nodes: int | str = 3, strategy: str = "none", seed: int = 1, **kw: Any
    ) -> None:
        self.store = SimStore(self, seed)
        self.warned: list[UniquenessNotProven] = []
        self.tokens: list[int] = []
        settings = Settings(
            downing=strategy,
            lease_ttl_s=TTL_S,
            acquire_retry_interval_s=RETRY_S,
            hand_over_timeout_s=5.0,
        )
        super().__init__(seed, nodes, watch=False, settings=settings, **kw)

    def host_ledger(self, system: ActorSystem) -> None:
        name = self.here().name
        lease = system.lease("ledger", store=self.store.door(name))
        self.refs[name] = system.cluster.singleton.start(
            type_name=SUBJECT, actor=TokenLedger, args=(self.log, self.taken, self.tokens),
            lease=lease,
        )  # fmt: skip
        system.events.subscribe(UniquenessNotProven, self.warned.append)

    @property
    def acting(self) -> list[str]:
        """The nodes that started a step within the last second."""
        return sorted({step.node for step in self.log.steps if step.at_s > self.now - 1.0})


class TokenLedger(Ledger):
    """Notes its fencing token when it starts."""

    def __init__(self, log: Any, taken: list[int], tokens: list[int]) -> None:
        super().__init__(log, taken)
        self.tokens = tokens

    def pre_start(self) -> None:
        token = self.context.authority.token
        assert token is not None
        self.tokens.append(token)
        super().pre_start()
