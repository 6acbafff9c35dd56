"""Tests of tables for every database. A test file imports them, and defines the fixture `url`."""

import asyncio
import json
import math
from dataclasses import dataclass
from datetime import UTC, datetime
from decimal import Decimal
from uuid import UUID

from node import DurableMap, Entity, command
from node.cli import journal
from tests.scenarios.persistence.customers import Customer, Office
from tests.scenarios.persistence.tenants import Tenant, with_table
from tests.support.tables import fetch, maps, member, rows
from tests.support.waiting import PATIENCE_S, until

MONEY = "12345678901234567890123456789.010"


@dataclass
class Odd:
    money: Decimal = Decimal(MONEY)
    large: int = 2**63 - 1
    ratio: float = math.inf
    at: datetime = datetime(2030, 1, 2, tzinfo=UTC)
    data: bytes = b"\0\xff"


class Keeper(Entity[int], name="tables.keeper", shard_count=1):
    things = DurableMap[tuple[int, bytes, UUID], Odd]()

    @command
    def fill(self) -> None:
        self.things[-1, b"\xff", UUID(int=1)] = Odd()


async def test_each_type_has_its_json_form(url):
    async with member(url) as system:
        await system.host(Keeper, table="tenants")["a"].fill()
        value = {"money": MONEY, "large": 2**63 - 1, "ratio": "Infinity", "data": "AP8="}
        value["at"] = "2030-01-02T00:00:00+00:00"
        assert await maps(system) == {"a": {f'[-1,"/w==","{UUID(int=1)}"]': value}}
        assert await rows(system, "SELECT * FROM tenants") == [("a", 1, "0", None)]


async def test_any_text_is_stored_and_stays_distinct(url):
    texts = {each: each for each in ("'; --", "\\u0000", "007", "é😀" * 100, '"\n')}
    texts |= {"a\0": "a\uffff0", "a\uffff0": "a\uffff\uffff0", "\\\0": "\\\uffff0"}
    async with member(url) as system:
        tenants = with_table(system)
        for text in texts:
            code = f"self.state.old[{text!r}] = self.invoices[{text!r}] = {text!r}"
            await tenants[text].run(code)
        assert await maps(system) == {each: {each: each} for each in texts.values()}
        for text, state in await rows(system, "SELECT id, state FROM tenants"):
            assert json.loads(state)["old"] == {text: text}
        for text in texts:
            await tenants[text].run("self.erase()")
        assert await maps(system) == {}


async def test_a_row_that_an_index_refuses_stops_no_other(url):
    async with member(url) as system:
        tenants = with_table(system)
        await rows(system, "CREATE UNIQUE INDEX once ON tenants_map (id, value)")
        code = "self.invoices.update(x='b', y={!r})"
        await asyncio.gather(*(tenants[each].run(code.format(each)) for each in "abc"))
        assert await rows(system, "SELECT id FROM tenants WHERE error LIKE '%refused%'") == [("b",)]
        await tenants["b"].run(code.format("z"))
        assert await maps(system) == {k: {"x": "b", "y": v} for k, v in ("aa", "bz", "cc")}
        assert await rows(system, "SELECT count(error) FROM tenants") == [(0,)]


async def test_a_table_of_the_application_is_left_alone(url):
    async with member(url) as system:
        await system.host(Tenant)["a"].run("self.state.price += 1")
        await fetch(url, "CREATE TABLE tenants AS SELECT 'mine' AS id")
        projections = system.cluster.projections
        projections.table(name="tenants", source=Tenant)
        await until(lambda: any("other columns" in each["error"] for each in projections.state()))
        assert await fetch(url, "SELECT * FROM tenants") == [("mine",)]


async def test_a_copy_has_erasures_with_their_receipts_and_outbox_and_fills_its_table(
    url, tmp_path
):
    source = f"sqlite://{tmp_path}/source.db"
    async with member(source) as system:
        customers = system.host(Customer, [], table="tenants")
        system.host(Office, ["office closed"])
        for each in "ab":
            await customers[each].fill()
        await customers["b"].run("self.invoices[2] = 'two'")
        assert await customers["a"].once("delete", "bye") == 5
        before = await maps(system)
    assert await asyncio.to_thread(journal.main, ["copy", source, url], {}) == 0
    async with member(url) as system:
        customers, office = system.host(Customer, [], table="tenants"), system.host(Office, [])
        assert await customers["a"].once("delete", "bye") == 5
        assert await maps(system) == before == {"b": {"1": "secret", "2": "two"}}
        await customers["b"].delete()
        async with asyncio.timeout(PATIENCE_S):
            while len(notes := await office["main"].notes()) < 4:
                await asyncio.sleep(0.05)
        assert sorted(notes) == ["bye", "bye", "hello", "hello"]
        assert ([each async for each in customers.ids()], await maps(system)) == ([], {})


async def test_values_that_are_exchanged_are_no_conflict(url):
    move = "self.state.old['seat'] = self.invoices['x'] = {!r}; self.invoices['y'] = {!r}"
    async with member(url) as system:
        tenants = with_table(system)
        await tenants["a"].run(move.format("1", "2"))
        await tenants["b"].run(move.format("3", "4"))
        await rows(system, "CREATE UNIQUE INDEX once ON tenants_map (value)")
        await rows(system, "CREATE UNIQUE INDEX seats ON tenants (state)")
        await tenants["a"].run(move.format("2", "1"))
        assert (await maps(system))["a"] == {"x": "2", "y": "1"}
        for entity_id, *values in ("a56", "b21", "a34"):
            await tenants[entity_id].run(move.format(*values))
        assert await maps(system) == {"a": {"x": "3", "y": "4"}, "b": {"x": "2", "y": "1"}}
        assert await rows(system, "SELECT count(error) FROM tenants") == [(0,)]
