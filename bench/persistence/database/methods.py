"""The account with methods, as the guides write it. It also runs on the latest release."""

from __future__ import annotations

import asyncio
import os
from dataclasses import dataclass, field

from bench.harness.facts import exit_with_parent
from bench.persistence.database.counting import host_probe
from bench.persistence.database.orders import (
    MAP_ITEMS,
    STATE_ITEMS,
    Item,
    Order,
    new_order,
    next_place,
)
from bench.persistence.database.workloads import SHARDS, Calls
from node import ActorSystem, Client, DurableMap, Entity, command, query


class Account(Entity[int], name="bench-account", shard_count=SHARDS):
    @command
    def deposit(self, cents: int) -> int:
        self.state += cents
        return self.state

    @query
    def balance(self) -> int:
        return self.state


class WatchedAccount(Account, name="bench-watched-account", shard_count=SHARDS):
    """A type of its own, because its writes also keep a copy of the confirmed state."""

    @query(from_memory=True)
    def last_balance(self) -> int:
        return self.state


class IdleAccount(Account, name="bench-idle-account", shard_count=SHARDS):
    @command
    def rest(self) -> int:
        self.context.passivate()
        return self.state


@dataclass
class Line:
    product: str
    count: int
    cents: int


@dataclass
class Basket:
    lines: list[Line] = field(
        default_factory=lambda: [Line(f"item-{n}", 1, 250) for n in range(10)]
    )


class Cart(Entity[Basket], name="bench-cart", shard_count=SHARDS):
    @command
    def add(self, place: int, count: int) -> int:
        self.state.lines[place].count += count
        return self.state.lines[place].count


class StateOrder(Entity[Order], name="bench-state-order", shard_count=SHARDS):
    @command
    def fill(self, number: int) -> int:
        self.state = new_order(number, STATE_ITEMS)
        return len(self.state.items)

    @command
    def ship(self, place: int) -> int:
        self.state.items[place].shipped += 1
        return self.state.items[place].shipped

    @query
    def shipped(self) -> int:
        return sum(item.shipped for item in self.state.items)


class MapOrder(Entity[int], name="bench-map-order", shard_count=SHARDS):
    items = DurableMap[int, Item]()

    @command
    def fill(self, number: int) -> int:
        self.items.update(enumerate(new_order(number, MAP_ITEMS).items))
        return len(self.items)

    @command
    def ship(self, place: int) -> int:
        item = self.items[place]
        item.shipped += 1
        self.items[place] = item
        return item.shipped

    @query
    def shipped(self) -> int:
        return sum(item.shipped for item in self.items.values())


def setup(system: ActorSystem) -> None:
    system.host(Account)
    system.host(WatchedAccount)
    system.host(IdleAccount)
    system.host(Cart)
    system.host(StateOrder)
    system.host(MapOrder)
    host_probe(system)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())


def calls_of(client: Client) -> Calls:
    accounts = client.entities(Account)
    watched = client.entities(WatchedAccount)
    idle = client.entities(IdleAccount)
    carts = client.entities(Cart)
    states = client.entities(StateOrder)
    maps = client.entities(MapOrder)
    return {
        "write": lambda number: accounts[str(number)].deposit(1),
        "read": lambda number: accounts[str(number)].balance(),
        "memory": lambda number: watched[str(number)].last_balance(),
        "records": lambda number: carts[str(number)].add(3, 1),
        "cold": lambda number: idle[str(number)].deposit(1),
        "passivate": lambda number: idle[str(number)].rest(),
        "fill_state": lambda number: states[str(number)].fill(number),
        "state": lambda number: states[str(number)].ship(next_place(STATE_ITEMS)),
        "state_total": lambda number: states[str(number)].shipped(),
        "fill_map": lambda number: maps[str(number)].fill(number),
        "map": lambda number: maps[str(number)].ship(next_place(MAP_ITEMS)),
        "map_total": lambda number: maps[str(number)].shipped(),
    }
