"""Entries for examples/stream.py, and the audit of its entities against them."""

from __future__ import annotations

import random
from collections import Counter

PRODUCTS = ("tea", "cup", "a/b", "é", "nul\0", " ", "p" * 256, *(f"item{n}" for n in range(5)))
MALFORMED = (
    {b"change": b"1"},
    {b"product": b"tea"},
    {b"product": b"", b"change": b"1"},
    {b"product": b"\xff", b"change": b"1"},
    {b"product": b"p" * 257, b"change": b"1"},
    {b"product": b"tea", b"change": b"1.5"},
    {b"product": b"tea", b"change": b"9" * 30},
    {b"junk": b"x" * 2**20},
)


def movements(seed, count):
    """Stocks stay low, so which entries are refused depends on their order."""
    rng = random.Random(seed)
    entries = [
        {b"product": rng.choice(PRODUCTS).encode(), b"change": b"%d" % rng.randint(-9, 9)}
        for _ in range(count)
    ]
    for fields in MALFORMED:
        entries.insert(rng.randrange(count), fields)
    return entries


def position_of(entry_id):
    return tuple(map(int, entry_id.split(b"-")))


def expected(entries):
    """Return the counts, and the kind of each rejected entry, after the broker's `entries`."""
    counts, rejected = Counter(dict.fromkeys(PRODUCTS, 0)), {}
    for entry_id, fields in entries:
        if fields in MALFORMED:
            rejected[position_of(entry_id)] = "malformed"
        elif counts[fields[b"product"].decode()] + int(fields[b"change"]) < 0:
            rejected[position_of(entry_id)] = "refused"
        else:
            counts[fields[b"product"].decode()] += int(fields[b"change"])
    assert set(rejected.values()) == {"malformed", "refused"}
    return dict(counts), rejected


async def observed(client):
    """Return the same from the entities."""
    from examples.stream import Consumer, Stock  # only the `dev` extra has `redis`

    counts = {product: await client.entities(Stock)[product].count() for product in PRODUCTS}
    rejected, start = {}, (0, 0)
    while page := await client.singleton(Consumer).rejected(start):
        rejected |= {position: reason.partition(":")[0] for position, reason in page}
        milliseconds, sequence = page[-1][0]
        start = (milliseconds, sequence + 1)
    return counts, rejected
