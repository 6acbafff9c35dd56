"""An entity type with stand-ins, and a simulated cluster whose client asks it."""

import asyncio
import itertools
from dataclasses import dataclass, field

from node import Ask, DurableActor, message, on
from tests.support.sim_cluster import SimCluster

HOOKS = {}  # by key, what its handler does first


@message("client-stand-ins.add", idempotency_key="key")
class Add(Ask[int]):
    key: str


@message("client-stand-ins.note")
class Note:
    number: int


@message("client-stand-ins.notes", read_only=True)
class Notes(Ask[list[int]]):
    pass


@dataclass
class Totals:
    count: int = 0
    notes: list[int] = field(default_factory=list)


class Plain(DurableActor[Totals]):
    @on(Add)
    def add(self, add):
        HOOKS.get(add.key, int)()
        self.state.count += 1
        return self.state.count

    @on(Note)
    def note(self, note):
        self.state.notes.append(note.number)

    @on(Notes)
    def notes(self, _):
        return self.state.notes


class Covered(Plain):
    stand_in = True


def setup(system):
    system.cluster.singleton.start(type_name="one", actor=Covered)
    for name, actor in (("covered", Covered), ("plain", Plain)):
        system.cluster.sharding.start(type_name=name, actor=actor, shard_count=10)


class Counters(SimCluster):
    """The leader `a` hosts the singleton and the coordinators."""

    def __init__(self, nodes, settings):
        super().__init__(1, nodes, setup=setup, settings=settings)
        self.keys = map(str, itertools.count())

    def settle(self):
        self.until_all_up().run_for(s=2)
        return self

    def entity_on(self, name, kind="covered"):
        system = self.system(name)
        for ref in (system.cluster.sharding.get(kind)[str(n)] for n in range(100)):
            self.run(ref.ask(Notes()), node=name)
            if system.runtime.cell_at(ref.path, 0):
                return ref.path.rpartition("/")[2]
        raise AssertionError(f"{name} hosts no entity")

    def connect(self, seed):
        client = self.client_through(seed)
        self.run_for(s=1.3)
        return client

    def add(self, *refs):
        """Return the counts, and how long the slowest took."""

        async def add():
            return await asyncio.gather(*(ref.ask(Add(next(self.keys)), 40) for ref in refs))

        began = self.now
        return self.run(add(), node="client"), self.now - began
