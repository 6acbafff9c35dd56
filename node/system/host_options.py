"""The keyword arguments of `ActorSystem.host`. Their bases load a member's parts."""

from node.placement.entities.api import EntityOptions
from node.placement.singletons.api import SingletonOptions


class HostedEntity(EntityOptions, total=False):
    """The options of an `Entity` class."""

    table: str | None


class HostedSingleton(SingletonOptions, total=False):
    """The options of a `Singleton` class."""

    table: str | None
