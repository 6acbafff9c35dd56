"""The variance of the public generic classes, which a checker infers from their members.

A new method or attribute can change it, and with it the programs that users may write.
"""

from node import (
    ActorRef,
    Ask,
    Changed,
    DurableActor,
    DurableMap,
    Entities,
    Entity,
    EntityType,
    Feed,
    PersistentActor,
    PersistentEntity,
    PersistentSingleton,
    Proxies,
    Singleton,
    SingletonType,
    Subscription,
    Topic,
)
from node.client.blocking import BlockingEntities, BlockingRef
from node.client.refs import ClientEntities, ClientRef
from node.methods.proxies import BlockingProxies
from node.placement.entities.ref import EntityRef


class Base: ...


class Sub(Base): ...


def actor_ref(wide: ActorRef[Base], narrow: ActorRef[Sub]) -> None:
    _widened: ActorRef[Base] = narrow  # error
    _narrowed: ActorRef[Sub] = wide


def entity_ref(wide: EntityRef[Base], narrow: EntityRef[Sub]) -> None:
    _widened: EntityRef[Base] = narrow  # error
    _narrowed: EntityRef[Sub] = wide


def client_ref(wide: ClientRef[Base], narrow: ClientRef[Sub]) -> None:
    _widened: ClientRef[Base] = narrow  # error
    _narrowed: ClientRef[Sub] = wide


def blocking_ref(wide: BlockingRef[Base], narrow: BlockingRef[Sub]) -> None:
    _widened: BlockingRef[Base] = narrow  # error
    _narrowed: BlockingRef[Sub] = wide


def entities(wide: Entities[Base], narrow: Entities[Sub]) -> None:
    _widened: Entities[Base] = narrow  # error
    _narrowed: Entities[Sub] = wide


def client_entities(wide: ClientEntities[Base], narrow: ClientEntities[Sub]) -> None:
    _widened: ClientEntities[Base] = narrow  # error
    _narrowed: ClientEntities[Sub] = wide


def blocking_entities(wide: BlockingEntities[Base], narrow: BlockingEntities[Sub]) -> None:
    _widened: BlockingEntities[Base] = narrow  # error
    _narrowed: BlockingEntities[Sub] = wide


def entity_type(wide: EntityType[Base], narrow: EntityType[Sub]) -> None:
    _widened: EntityType[Base] = narrow  # error
    _narrowed: EntityType[Sub] = wide


def singleton_type(wide: SingletonType[Base], narrow: SingletonType[Sub]) -> None:
    _widened: SingletonType[Base] = narrow  # error
    _narrowed: SingletonType[Sub] = wide


def ask(wide: Ask[Base], narrow: Ask[Sub]) -> None:
    _widened: Ask[Base] = narrow
    _narrowed: Ask[Sub] = wide  # error


def changed(wide: Changed[Base], narrow: Changed[Sub]) -> None:
    _widened: Changed[Base] = narrow
    _narrowed: Changed[Sub] = wide  # error


def proxies(wide: Proxies[Base], narrow: Proxies[Sub]) -> None:
    _widened: Proxies[Base] = narrow
    _narrowed: Proxies[Sub] = wide  # error


def blocking_proxies(wide: BlockingProxies[Base], narrow: BlockingProxies[Sub]) -> None:
    _widened: BlockingProxies[Base] = narrow
    _narrowed: BlockingProxies[Sub] = wide  # error


def subscription(wide: Subscription[Base], narrow: Subscription[Sub]) -> None:
    _widened: Subscription[Base] = narrow
    _narrowed: Subscription[Sub] = wide  # error


def entity(wide: Entity[Base], narrow: Entity[Sub]) -> None:
    _widened: Entity[Base] = narrow  # error
    _narrowed: Entity[Sub] = wide  # error


def singleton(wide: Singleton[Base], narrow: Singleton[Sub]) -> None:
    _widened: Singleton[Base] = narrow  # error
    _narrowed: Singleton[Sub] = wide  # error


def persistent_entity(wide: PersistentEntity[Base], narrow: PersistentEntity[Sub]) -> None:
    _widened: PersistentEntity[Base] = narrow  # error
    _narrowed: PersistentEntity[Sub] = wide  # error


def persistent_singleton(wide: PersistentSingleton[Base], narrow: PersistentSingleton[Sub]) -> None:
    _widened: PersistentSingleton[Base] = narrow  # error
    _narrowed: PersistentSingleton[Sub] = wide  # error


def durable_actor(wide: DurableActor[Base], narrow: DurableActor[Sub]) -> None:
    _widened: DurableActor[Base] = narrow  # error
    _narrowed: DurableActor[Sub] = wide  # error


def persistent_actor(wide: PersistentActor[Base], narrow: PersistentActor[Sub]) -> None:
    _widened: PersistentActor[Base] = narrow  # error
    _narrowed: PersistentActor[Sub] = wide  # error


def durable_map(wide: DurableMap[str, Base], narrow: DurableMap[str, Sub]) -> None:
    _widened: DurableMap[str, Base] = narrow  # error
    _narrowed: DurableMap[str, Sub] = wide  # error


def feed(wide: Feed[Base], narrow: Feed[Sub]) -> None:
    _widened: Feed[Base] = narrow  # error
    _narrowed: Feed[Sub] = wide  # error


def topic(wide: Topic[Base], narrow: Topic[Sub]) -> None:
    _widened: Topic[Base] = narrow  # error
    _narrowed: Topic[Sub] = wide  # error
