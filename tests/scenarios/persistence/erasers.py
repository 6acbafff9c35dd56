"""Entities that erase themselves."""

from node import PersistentEntity, Singleton, command, message, query


@message("own-erasure.counted")
class Counted:
    pass


class Tally(PersistentEntity[int], name="own-erasure.tally", shard_count=1):
    snapshot_every = 2
    retain_events = 1

    def __init__(self, entity_id):
        self.state = 0

    def apply(self, event: Counted):
        self.state += 1

    @command
    def count(self) -> tuple[bool, int]:
        self.persist(Counted())
        existed = self.exists
        if self.state == 4:
            self.erase()
        return existed, self.state


class Flagged:
    exists = "the mixin's"


class Board(Singleton[int], Flagged, name="own-erasure.board"):
    def pre_start(self):
        self.state += 1

    @command
    def erase(self) -> str:
        self.state += 10
        if self.state > 20:
            super().erase()
        return self.exists

    @query
    def get(self) -> int:
        return self.state
