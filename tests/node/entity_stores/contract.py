"""The tests that every entity store must pass."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Collection
from pathlib import Path
from types import ModuleType

import pytest
import pytest_asyncio

from node.entity_stores import store as remembered
from node.entity_stores.store import EntityStore
from node.errors import EntityStoreFullError
from tests.conftest import HowMany

KIND, SHARD = "shop.carts:Cart", 7

ODD_IDS = [
    *("a", "A", " ", "a ", "\n", "/", "//", "a/b", "../a", "%", "%2F", "%00", "*", "'; --", "\\"),
    *("\0", "\0\0", "a\0", "a\0b", "\x7f", "\u00e9", "e\u0301", "ÿ", "\uffff", "\U0010ffff"),
    *("😀", "👩‍👩‍👧", "שלום", "\ud800", "\udfff\ud800", "\ud83d\ude00", "\ufeff", "x" * 256),
    *("😀" * 256, "\ud800" * 256, "0", "7", "7/a", "null", '{"a": 1}'),
]
"""The emoji appears both as one character and as a pair of lone surrogates."""

PLACES = [
    ("a", 1, "2/x"),
    ("a/1", 2, "x"),
    ("a", 12, "x"),
    ("1:a", 1, "x"),
    ("a/1/2", 1, "y"),
    ("A", 1, "x"),
    ("a\0", 1, "x"),
    ("\ud800" * 256, remembered.SHARD_MAX, "😀" * 256),
]


class EntityStoreContract:
    """Each call of `new_store` returns a new client of the same store."""

    module: ModuleType
    folder: Path

    @pytest.fixture(autouse=True)
    def _place(self, tmp_path: Path) -> None:
        self.folder = tmp_path

    def new_store(self) -> EntityStore:
        raise NotImplementedError

    @pytest_asyncio.fixture
    async def store(self) -> AsyncIterator[EntityStore]:
        made = self.new_store()
        yield made
        await made.close()

    @pytest_asyncio.fixture
    async def other(self) -> AsyncIterator[EntityStore]:
        made = self.new_store()
        yield made
        await made.close()

    async def test_unknown_shard_is_empty(self, store: EntityStore) -> None:
        assert await store.load(KIND, SHARD) == frozenset()
        await store.update(KIND, SHARD, remove=["a"])
        await store.update(KIND, SHARD)
        assert await store.load(KIND, SHARD) == frozenset()
        assert await store.losses() == 0

    async def test_unusual_ids_round_trip(self, store: EntityStore, other: EntityStore) -> None:
        assert len(set(ODD_IDS)) == len(ODD_IDS)
        await store.update(KIND, SHARD, add=ODD_IDS)
        assert await other.load(KIND, SHARD) == set(ODD_IDS)
        kept = set(ODD_IDS)
        for each in ODD_IDS[::2]:
            await other.update(KIND, SHARD, remove=[each])
            kept.remove(each)
        assert await store.load(KIND, SHARD) == kept

    async def test_shards_and_types_are_kept_apart(self, store: EntityStore) -> None:
        for kind, shard, entity_id in PLACES:
            await store.update(kind, shard, add=[entity_id])
        for kind, shard, entity_id in PLACES:
            assert await store.load(kind, shard) == {entity_id}
        kind, shard, entity_id = PLACES[0]
        await store.update(kind, shard, remove=[entity_id])
        for kind, shard, entity_id in PLACES[1:]:
            assert await store.load(kind, shard) == {entity_id}

    async def test_an_update_can_be_repeated(self, store: EntityStore) -> None:
        await store.update(KIND, SHARD, add=["a", "b"])
        for _ in range(3):
            await store.update(KIND, SHARD, add=["b", "c", "c"], remove=["a", "never there"])
        assert await store.load(KIND, SHARD) == {"b", "c"}

    async def test_concurrent_updates_lose_nothing(
        self, store: EntityStore, other: EntityStore
    ) -> None:

        async def write(client: EntityStore, name: str) -> None:
            for number in range(40):
                gone = [f"{name}{number - 1}"] if number % 2 else []
                await client.update(KIND, SHARD, add=[f"{name}{number}"], remove=gone)

        await asyncio.gather(write(store, "a"), write(other, "b"), write(store, "c"))
        expected = {f"{name}{number}" for name in "abc" for number in range(1, 40, 2)}
        assert await store.load(KIND, SHARD) == expected == await other.load(KIND, SHARD)

    async def test_large_shard_round_trips(
        self, store: EntityStore, other: EntityStore, how_many: HowMany
    ) -> None:
        ids = [f"customer/{number}" for number in range(how_many(short=10_000, long=100_000))]
        await store.update(KIND, SHARD, add=ids)
        await store.update(KIND, SHARD + 1, add=["next door"])
        assert await other.load(KIND, SHARD) == set(ids)
        await other.update(KIND, SHARD, remove=ids[:-3])
        assert await store.load(KIND, SHARD) == set(ids[-3:])
        assert await store.load(KIND, SHARD + 1) == {"next door"}

    async def test_full_shard_refuses_additions_and_keeps_working(
        self, store: EntityStore, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(self.module, "IDS_MAX", 5)
        await store.update(KIND, SHARD, add=["abcd"])
        await store.update(KIND, SHARD, add=list("abc"), remove=["abcd"])
        with pytest.raises(EntityStoreFullError, match=r"shard 7 of 'shop\.carts:Cart' .*more sh"):
            await store.update(KIND, SHARD, add=list("def"), remove=["never there"])
        assert await store.load(KIND, SHARD) == set("abc")
        await store.update(KIND, SHARD, add=list("de"))
        await store.update(KIND, SHARD, add=list("abcde"))
        await store.update(KIND, SHARD, add=["f"], remove=["a"])
        assert await store.load(KIND, SHARD) == set("bcdef")
        await store.update(KIND, SHARD + 1, add=list("abcde"))

    @pytest.mark.parametrize(
        ("add", "remove", "says"),
        [
            (["x" * 257], [], "has 257 characters: expected 1 to 256"),
            ([], [""], "has 0 characters"),
            (["a", "b"], ["b"], "'b' is both added and removed"),
            ("abc", [], r"write add=\[entity_id\]"),
        ],
    )
    async def test_invalid_update_is_refused(
        self, store: EntityStore, add: Collection[str], remove: list[str], says: str
    ) -> None:
        await store.update(KIND, SHARD, add=["there"])
        with pytest.raises(ValueError, match=says):
            await store.update(KIND, SHARD, add=add, remove=remove)
        assert await store.load(KIND, SHARD) == {"there"}
        for kind, shard in (("", 0), ("x" * 257, 0), (KIND, -1), (KIND, 2**31)):
            with pytest.raises(ValueError, match=r"shard -?\d+ must|characters: expected 1 to 256"):
                await store.load(kind, shard)

    async def test_confirmed_updates_outlive_their_client(self, store: EntityStore) -> None:
        await store.update(KIND, SHARD, add=ODD_IDS)
        await store.close()
        await store.close()
        later = self.new_store()
        assert later.identity == store.identity
        assert await later.load(KIND, SHARD) == set(ODD_IDS)
        await later.close()
