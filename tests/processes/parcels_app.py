"""Parcels with history. `PARCELS` selects a release with a bug, or one without the option."""

import os
from dataclasses import dataclass, field
from datetime import timedelta

from node import DurableMap, Entity, command, query

RELEASE = os.environ.get("PARCELS", "")
OPTIONS = {} if RELEASE == "plain" else {"history": timedelta(days=7)}


@dataclass
class Details:
    grams: int = 0
    scans: int = 0
    labels: dict[str, str] = field(default_factory=dict)


class Parcel(Entity[Details], name="parcel", shard_count=16, **OPTIONS):
    stamps = DurableMap[str, int]()

    @command
    def stamp(self, key: str, cents: int) -> dict[str, int]:
        self.stamps[key] = cents
        return dict(self.stamps.items())

    @command
    def reweigh(self, grams: int) -> None:
        self.state.grams = grams

    @command
    def scan(self) -> None:
        self.state.scans += 1
        if RELEASE == "bad":
            self.state.grams += 1000

    @command
    def label(self, key: str, text: str) -> None:
        self.state.labels[key] = text

    @query
    def show(self) -> tuple[int, int]:
        return self.state.grams, self.state.scans


def undo(state: Details, earlier: Details) -> Details:
    """This must not run twice."""
    state.grams -= 1000
    assert state.grams == earlier.grams
    return state


def correct(state: Details, before: Details, after: Details) -> Details:
    state.grams -= after.grams - before.grams
    return state


def add_up(state: Details, before: Details | None, after: Details, call) -> Details:
    state.scans += call.grams
    return state


def double(state: Details) -> Details:
    state.grams *= 2
    return state
