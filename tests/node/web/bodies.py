"""`python -m tests.node.web.bodies ROUNDS` posts generated bodies, and prints what the worst cost.

The kernel caps its memory and its CPU time. The member runs in the same process.
`--cpu` adds the worst CPU time as a multiple of the time in which pydantic alone reads `ORDINARY`.
That cancels out the machine, and does not change when tenure gets faster or slower.
"""

from __future__ import annotations

import collections
import dataclasses
import json
import random
import re
import resource
import sys
import time
from decimal import Decimal
from pathlib import Path
from typing import Annotated, Any
from uuid import UUID

import pydantic

from node import Singleton, message, query
from node.testkit import World
from tests.node.web.sites import JSON, WebApp, serve

BUILT = collections.Counter()
Narrow = pydantic.create_model("Narrow", **{f"f{n}": (int, ...) for n in range(8)})
Wide = pydantic.create_model("Wide", **{f"f{n}": (int, ...) for n in range(60)})
Sparse = pydantic.create_model("Sparse", **{f"f{n}": (int, 0) for n in range(60)})


@message("web-test.both")
class Both:
    left: Both | Either | str

    def __post_init__(self):
        BUILT["both"] += 1


@message("web-test.either")
class Either:
    left: Both | Either | str


class Label(pydantic.BaseModel, frozen=True):
    id: UUID
    parts: frozenset[UUID] = frozenset()


class Folder(pydantic.BaseModel):
    items: list[Narrow] = []
    named: dict[str, Folder] = {}
    prices: list[Decimal] = []
    ids: frozenset[UUID] = frozenset()
    labels: frozenset[Label] = frozenset()
    pairs: frozenset[tuple[str, UUID]] = frozenset()
    by_id: dict[UUID, int] = {}
    by_price: dict[Decimal, int] = {}
    pattern: re.Pattern | None = None
    cents: Decimal = pydantic.Field(Decimal(0), multiple_of=Decimal("0.01"))


class Sheet(pydantic.BaseModel):
    items: list[Wide] = []
    sparse: list[Sparse] = []

    @pydantic.model_validator(mode="before")
    @classmethod
    def count(cls, given):
        BUILT["sheet"] += 1
        return given


@dataclasses.dataclass
class Plain:
    numbers: list[int] = dataclasses.field(default_factory=list)
    named: dict[str, Plain] | None = None
    items: list[Narrow] | None = None
    filters: list[Both | Either | str] | None = None
    prices: set[Decimal] | None = None
    ids: set[UUID] | None = None
    by_price: dict[Decimal, int] | None = None
    cents: Annotated[Decimal, pydantic.Field(multiple_of=Decimal("0.01"))] = Decimal(0)
    by_id: Annotated[dict[UUID, int], pydantic.Field(min_length=1)] | None = None
    anything: Any = None


class Sink(Singleton[None], name="web-sink"):
    @query
    def plain(self, value: Plain) -> None: ...

    @query
    def folder(self, value: Folder) -> None: ...

    @query
    def sheet(self, value: Sheet) -> None: ...


def nested(depth, leaf="a"):
    for _ in range(depth):
        leaf = {"$type": "web-test.both", "left": leaf}
    return leaf


FIELDS = {
    "plain": ["numbers", "named", "items", "filters", "prices", "ids", "by_price", "anything"],
    "folder": ["items", "named", "prices"],
    "sheet": ["items", "sparse"],
}
ITEMS = [
    {},
    {},
    {},
    {},
    [],
    "",
    1,
    0.5,
    "1e999990",
    {"f0": ""},
    nested(1),
    nested(25),
    nested(25, 1),
]
# A valid body that has nearly as many values as a router accepts.
ORDINARY = "sheet", json.dumps({"value": {"items": [{f"f{n}": n for n in range(60)}] * 160}})
SUSPECTS, REPEATS, READINGS = 5, 3, 20


def generated(rng):
    """Return a method and a body that repeats one item, at some depth and under some key."""
    method, item = rng.choice([*FIELDS]), rng.choice(ITEMS)
    count = min(rng.choice([30, 300, 1200, 4900, 9900, 330_000]), 10**6 // len(f"{item},"))
    many = [item] * count if rng.random() < 0.8 else dict.fromkeys(range(count // 4), item)
    value = {rng.choice(FIELDS[method]): many}
    depth = 0 if method == "sheet" else rng.choice([0, 0, 1, 12])
    for _ in range(depth):
        value = {"named": {"k" * rng.choice([1, 60, 400_000 // depth]): value}}
    return method, json.dumps({"value": value}, separators=(",", ":"))


def memory_mb(name):
    return int(Path("/proc/self/status").read_text().partition(f"{name}:")[2].split()[0]) // 1024


def post(site, method, body):
    """Return the response's status, and the CPU time of the request."""
    began = time.process_time()
    response = site.post(f"/web-sink/{method}", content=body, headers=JSON)
    return response.status_code, time.process_time() - began


def yardstick_s():
    """Return the CPU time of parsing and validating `ORDINARY` without tenure."""
    began = time.process_time()
    for _ in range(READINGS):
        Sheet.model_validate(json.loads(ORDINARY[1])["value"])
    return (time.process_time() - began) / READINGS


def relative_cost(site, seed):
    """Time a seed's body and the yardstick in turn. Noise only adds time, so the least counts."""
    method, body = generated(random.Random(seed))
    generated_s, ordinary_s = [], []
    for _ in range(REPEATS):
        ordinary_s.append(yardstick_s())
        generated_s.append(post(site, method, body)[1])
    return min(generated_s) / min(ordinary_s), f"{seed}: {method} {body[:60]}"


def main(rounds, *, with_cpu):
    with World(seed=1, nodes="a", setup=[Sink]) as world:
        site, statuses, times_s = WebApp(world), collections.Counter(), collections.Counter()
        serve(site, Sink, Sink.plain, Sink.folder, Sink.sheet, public=True)
        resource.setrlimit(resource.RLIMIT_AS, ((memory_mb("VmSize") + 500) << 20,) * 2)
        resource.setrlimit(resource.RLIMIT_CPU, (60 + rounds,) * 2)
        before = memory_mb("VmRSS")
        for seed in range(rounds):
            status, cpu_s = post(site, *generated(random.Random(seed)))
            statuses[status] += 1
            times_s[seed] = cpu_s
        found = {"statuses": statuses, "mb": memory_mb("VmHWM") - before}
        if with_cpu:
            assert post(site, *ORDINARY)[0] == 200
            suspects = times_s.most_common(SUSPECTS)
            found["costliest"] = max(relative_cost(site, seed) for seed, _ in suspects)
        print(json.dumps(found))  # noqa: T201


if __name__ == "__main__":
    main(int(sys.argv[1]), with_cpu="--cpu" in sys.argv)
