"""How records are cut into frames."""

import asyncio

from node.client.protocol import BATCH_RECORDS, RecordReader, RecordWriter


async def test_peer_can_start_on_a_burst_before_its_end_and_a_flood_takes_few_frames():
    frames, reader = [], RecordReader(100)
    writer = RecordWriter(asyncio.get_running_loop(), lambda data: frames.append(reader.feed(data)))
    for count in (5000, 2 * BATCH_RECORDS):
        frames.clear()
        records = [b"%d" % number for number in range(count)]
        for record in records:
            writer.write(record)
        assert [len(frame) for frame in frames[:2]] == [1, BATCH_RECORDS]

        await asyncio.sleep(0)
        assert [record for frame in frames for record in frame] == records
        assert len(frames) <= 10
