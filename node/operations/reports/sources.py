"""What reports and inspections read."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from gossip.frozen import frozen

if TYPE_CHECKING:
    from node.actors.runtime import Runtime
    from node.control.core import NodeCore
    from node.operations.reports.losses import Losses
    from node.operations.reports.stalls import Stalls
    from node.operations.reports.vacancies import Vacancies
    from node.persistence.service import Persistence
    from node.placement.entities.router import Regions
    from node.placement.singletons.leases import SingletonLeases
    from node.services.cluster.api import Cluster
    from node.settings.model import Settings


@frozen
class Sources:
    """The parts of a member that its report describes. `ready` is `ActorSystem.ready`."""

    settings: Settings
    runtime: Runtime
    core: NodeCore
    cluster: Cluster
    leases: SingletonLeases
    regions: Regions
    ready: Callable[[], tuple[bool, str]]
    lease_store_problem: Callable[[], str]
    persistence: Callable[[], Persistence | None]  # it does not open the journal
    stalls: Stalls
    vacancies: Vacancies
    losses: Losses
