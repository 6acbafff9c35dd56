"""Python deprecates a start value of `crc32` beyond 32 bits."""

import zlib

from node import Entity, command
from node.journal import rows
from node.testkit import World


class Tally(Entity[int], name="checksum.tally"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


def test_checksums_of_writes_and_reads_start_from_32_bits(monkeypatch):
    starts = []

    def crc32(data, start):
        starts.append(start)
        return zlib.crc32(data, start)

    monkeypatch.setattr(rows, "crc32", crc32)
    with World(nodes="a", setup=[Tally]) as world:
        for expected in (1, 2):
            tallies = world.until_all_up().system().entities(Tally)
            assert [world.run(tallies[name].add()) for name in "abc"] == [expected] * 3
            world.restart("a")
    assert 0 <= min(starts) <= max(starts) < 2**32
