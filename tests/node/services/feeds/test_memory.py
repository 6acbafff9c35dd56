"""The budgets of a host's non-durable feeds, and of a subscribing process's pages."""

from __future__ import annotations

import asyncio
import random

import pytest

from node.services.feeds.host import kept
from node.services.feeds.items import OVERHEAD_BYTES
from node.services.feeds.subscriber import pages
from node.testkit import World
from tests.node.services.feeds.rooms import Listener, Room, Say, chat
from tests.support.marks import slow_after_first


def test_the_budget_keeps_the_newest_items_of_all_feeds(monkeypatch) -> None:
    monkeypatch.setattr(kept, "MEMBER_BYTES_MAX", 20 * (OVERHEAD_BYTES + 4))
    rng, budget = random.Random(1), kept.KeptBudget()
    feeds, expected = dict[int, kept.KeptItems](), list[tuple[int, bytes]]()
    for serial in range(2000):
        number, record = rng.randrange(12), b"%04d" % serial
        if number in feeds and feeds[number].records and rng.random() < 0.1:
            budget.clear(feeds.pop(number))
            expected = [each for each in expected if each[0] != number]
            continue
        if number not in feeds or not feeds[number].records:
            feeds[number] = kept.KeptItems(lambda: None)
        budget.append(feeds[number], record, keep=3)
        expected.append((number, record))
        surplus = [each for each in expected if each[0] == number][:-3]
        expected = [each for each in expected if each not in surplus][-20:]
        found = {(at, each) for at, feed in feeds.items() for each in feed.between(0, 3)}
        assert found == set(expected)
        assert budget.size == len(expected) * (OVERHEAD_BYTES + 4)


def test_old_topics_give_way_to_a_new_one(monkeypatch) -> None:
    monkeypatch.setattr(kept, "MEMBER_BYTES_MAX", 50_000)
    with World(seed=1, nodes="a") as world:
        client = world.until_all_up().client("web")

        def publish(name: str, *items: str) -> None:
            for item in items:
                world.run(client.topic(name).send(item), node="web")
            world.run_for(s=0.1)

        def history(name: str) -> Listener:
            return Listener(world, "web", client.topic(name).subscribe(after=None))

        for number in range(12):
            publish(f"old-{number}", "x" * 10_000)
        news = [str(number) for number in range(100)]
        publish("news", *news)
        assert world.system("a").runtime.router("/feeds/", 0).kept.size <= 50_000
        assert history("news").until(100) == news
        assert len(history("old-11").until(1)) == 1
        emptied = history("old-0")
        publish("old-0", "again")
        assert emptied.until(1) == ["again"]


@pytest.mark.parametrize("read_first", slow_after_first([1, 10]))
def test_stalled_readers_stay_within_the_budget_and_miss_nothing(monkeypatch, read_first) -> None:
    monkeypatch.setattr(pages, "CACHE_BYTES_MAX", 50_000)
    texts = [letter * 2000 for letter in "abcdefghij"]
    with chat() as room:
        world, go, got, stalled = room.world, asyncio.Event(), [], []

        async def read(name: str) -> None:
            async with room.ref(room=name).subscribe(Room.lines) as lines:
                seen = [(await anext(lines))[1].text for _ in range(read_first)]
                stalled.append(lines)
                await go.wait()
                while len(seen) < len(texts):
                    seen.append((await anext(lines))[1].text)
                    await asyncio.sleep(0.01)
            got.append(seen)

        for name in "0123456789":
            room.ask(Say(texts), room=name)
            world["web"].call(asyncio.ensure_future, read(name))
        world.run_until(lambda: len(stalled) == 10)
        cache = room.clients["web"].runtime.feeds.cache
        held = {id(line) for each in stalled for _, line in each._items}
        held |= {id(line) for page in cache._pages for _, line in page.items}
        assert len(held) * 2000 <= 50_000
        world["web"].call(go.set)
        world.run_until(lambda: len(got) == 10)
        assert got == [texts] * 10
        assert cache.size == 0
