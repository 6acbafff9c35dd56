"""`EntityType`: the declaration of a sharded type that members and clients share."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import KW_ONLY, dataclass
from typing import TYPE_CHECKING, Any, Protocol

from node.errors import SettingsError
from node.placement.entities.entity import PREFIX
from node.placement.singletons.declaration import check_declared, check_name
from sharding.settings import ShardingSettings

if TYPE_CHECKING:
    from node.placement.entities.handle import Entities


class _Regions(Protocol):
    reach: Callable[[Any], Any]


@dataclass(frozen=True)
class EntityType[M]:
    """A sharded type's name and the messages that it accepts: `EntityType[Pay | Get]("account")`.

    Pass it in place of the name, and a type checker rejects any other message. It also holds what
    all members must agree on.

    Args:
        shard_count: The number of shards, or of daemons.
        role: Only members with this role host shards.
        daemons: Whether the type is started with `start_daemons`.

    Raises:
        SettingsError: An argument is invalid.
    """

    name: str
    _: KW_ONLY
    shard_count: int = 256
    role: str | None = None
    daemons: bool = False

    _tenure_prefix = PREFIX

    def __post_init__(self) -> None:
        check_name(self.name)
        try:
            ShardingSettings(shard_count=self.shard_count, role=self.role)
        except ValueError as error:
            raise SettingsError(f"sharded type {self.name!r}: {error}") from error

    def _tenure_handle(self, regions: _Regions, /) -> Entities[M]:
        handle: Entities[M] = regions.reach(self)
        return handle


def entity_type_name(given: EntityType[Any] | str) -> str:
    """Return the name in a declaration, or `given`. Raises `SettingsError` if it is invalid."""
    name = given.name if isinstance(given, EntityType) else given
    check_name(name)
    return name


def resolve_entities(
    declared: EntityType[Any] | None,
    type_name: str | None,
    count: int | None,
    role: str | None,
    *,
    daemons: bool = False,
) -> tuple[str, int, str | None]:
    """Return the name, number of shards and role from a declaration or from the keywords."""
    counted = {"count" if daemons else "shard_count": count}
    check_declared(declared, EntityType, type_name=type_name, role=role, **counted)
    if declared is None:
        assert type_name is not None
        return type_name, EntityType.shard_count if count is None else count, role
    if declared.daemons != daemons:
        raise SettingsError(
            f"sharded type {declared.name!r} is declared with daemons={declared.daemons}: call "
            f"{'start_daemons' if declared.daemons else 'start'}, or change the declaration"
        )
    return declared.name, declared.shard_count, declared.role
