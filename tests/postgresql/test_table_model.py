"""SQL tables and the rows that refer to them, against a model, in seeded random rounds.

A round begins with an event, such as a rebuild, and then changes some shops. Afterwards the tables
must equal the model. A referring row must remain if its target has existed throughout, and must be
gone if a key cascades from a target that is gone.

`--long` runs 500 rounds on each database, and through PgBouncer and pgpool-II.
"""

import asyncio
import contextlib
import functools
import json
import random
import sqlite3
from collections import Counter

import asyncpg
import pytest

from node import DurableMap, Entity, command
from node.services.projections.errors import ProjectionError
from tests.support.servers.pgpool import Pgpool
from tests.support.servers.postgresql import Postgresql
from tests.support.tables import member
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.slow
CORE, LONG, POSTGRESQL = pytest.mark.core, pytest.mark.long, pytest.mark.postgresql
SEED = 1
SHOPS, PRODUCTS = "abc", "pqrstu"
STATE = ""  # in place of a product, for the row of a shop's state
TO_STATE, TO_ENTRY = "(shop) REFERENCES shops", "(shop, product) REFERENCES shops_map"
REFERRERS = {"notes": TO_STATE, "offers": TO_ENTRY, "parts": TO_ENTRY}


class Shop(Entity[int], name="table-model.shop"):
    """Each product has a code, which an index keeps unique in its shop."""

    products = DurableMap[str, int]()

    @command
    def describe(self, state: int) -> None:
        self.state = state

    @command
    def close(self) -> None:
        self.erase()

    @command
    def load(self, products: dict[str, int]) -> None:
        self.products.clear()  # so the table writes the whole map
        self.products.update(products)

    @command
    def edit(self, changed: dict[str, int], removed: list[str]) -> None:
        self.products.update(changed)
        for product in removed:
            del self.products[product]


class ShopWithoutMap(Entity[int], name="table-model.shop"):
    """The code that a rollback deploys."""

    @command(name="describe_without_map")
    def describe(self, state: int) -> None:
        self.state = state

    @command(name="close_without_map")
    def close(self) -> None:
        self.erase()


class Model:
    """What the entities hold. A *target* is a shop with a product, or with `STATE`."""

    def __init__(self, rng):
        self.rng = rng
        self.targets = {}  # with the state or the code of each
        self.gone = set()  # the targets that were removed in this round, even if they are back
        self._codes = iter(range(1, 10**9))

    async def describe(self, shops, shop):
        self.targets[shop, STATE] = state = next(self._codes)
        await shops[shop].describe(state)

    async def close(self, shops, shop):
        self._remove(shop, [STATE, *PRODUCTS])
        await shops[shop].close()

    async def load(self, shops, shop):
        products = self._shuffle(shop, self.rng.sample(PRODUCTS, self.rng.randint(0, 6)))
        self._remove(shop, set(PRODUCTS) - products.keys())
        await shops[shop].load(products)

    async def edit(self, shops, shop):
        *changed, other = self.rng.sample(PRODUCTS, 4)
        removed = [other] if (shop, other) in self.targets else []
        self._remove(shop, removed)
        await shops[shop].edit(self._shuffle(shop, changed), removed)

    def _shuffle(self, shop, products):
        """Let these products exchange their codes, after the new ones have got one."""
        codes = [self.targets.get((shop, each)) or next(self._codes) for each in products]
        self.rng.shuffle(codes)
        shuffled = dict(zip(products, codes, strict=True))
        self.targets.setdefault((shop, STATE), 0)
        self.targets |= {(shop, product): code for product, code in shuffled.items()}
        return shuffled

    def _remove(self, shop, products):
        for target in self.targets.keys() & {(shop, each) for each in products}:
            del self.targets[target]
            self.gone.add(target)


class SqliteApplication:
    """The application's connection. Its keys exist from the start, and tenure ignores them."""

    can_add_keys = False

    def __init__(self, path):
        self._path = path

    @functools.cached_property
    def _connection(self):
        return sqlite3.connect(self._path, isolation_level=None, timeout=PATIENCE_S)

    async def sql(self, text):
        return self._connection.execute(text).fetchall()

    async def create_referrers(self):
        for name, key in REFERRERS.items():
            columns = f"shop text, product text, FOREIGN KEY {key} ON DELETE CASCADE"
            await self.sql(f"CREATE TABLE {name} ({columns})")

    async def close(self):
        self._connection.close()


class PostgresqlApplication:
    """The application's connection. The members' role cannot read its tables."""

    can_add_keys = True

    def __init__(self, connection, schema):
        self._connection = connection
        self._private = f"{schema}_private"

    @classmethod
    async def connect(cls, server, schema):
        path = {"search_path": f"{schema}, {schema}_private"}
        address = {"host": server.host, "port": server.port, "database": "app"}
        return cls(await asyncpg.connect(**address, user="postgres", server_settings=path), schema)

    async def sql(self, text):
        return [tuple(row) for row in await self._connection.fetch(text)]

    async def create_referrers(self):
        await self._connection.execute(f"""
            CREATE TABLE notes (shop text, product text);
            CREATE TABLE offers (LIKE notes);
            CREATE SCHEMA {self._private}
                CREATE TABLE parts (shop text, product text) PARTITION BY LIST (product)
                CREATE TABLE some_parts PARTITION OF parts FOR VALUES IN ('p', 'q', 'r')
                CREATE TABLE other_parts PARTITION OF parts DEFAULT""")

    async def wait_for_blocked_page(self):
        waiting = "SELECT FROM pg_locks WHERE relation = 'shops'::regclass AND NOT granted"
        async with asyncio.timeout(PATIENCE_S):
            while not await self.sql(waiting):
                await asyncio.sleep(0.005)

    async def close(self):
        await self._connection.close()


class TableRounds:
    """One member, the application's tables, and the events that begin a round."""

    def __init__(self, url, application, rng):
        self.url = url
        self.application = application
        self.sql = application.sql
        self.rng = rng
        self.model = Model(rng)
        self.members = contextlib.AsyncExitStack()
        self.keyed = set()  # the referrers whose keys are enforced
        self.referring = {name: set() for name in REFERRERS}
        self.lacks_entries = False  # after a rebuild by the code without the map
        self.seen = Counter()

    async def deploy(self, code):
        await self.members.aclose()
        system = await self.members.enter_async_context(member(self.url))
        self.code = code
        self.shops = system.host(code, table="shops")
        self.table = system.cluster.projections.get("table.shops")
        self.lacks_entries &= code is ShopWithoutMap

    async def change_shops(self):
        model = self.model
        changes = [model.describe, model.describe, model.close]
        if self.code is Shop:
            changes += 3 * [model.load, model.edit]
        for change in self.rng.choices(changes, k=self.rng.randint(1, 6)):
            await change(self.shops, self.rng.choice(SHOPS))

    async def roll_back(self):
        await self.deploy(ShopWithoutMap)
        self.seen["rollbacks"] += 1
        await self.change_shops()

    async def roll_forward(self):
        await self.deploy(Shop)
        await self.change_shops()

    async def rebuild(self):
        if self.keyed and self.model.targets:
            with pytest.raises(ProjectionError, match="drop the foreign key") as refusal:
                await self.table.rebuild()
            assert {name for name in REFERRERS if name in str(refusal.value)} == self.keyed
            self.seen["refused rebuilds"] += 1
        else:
            await self.table.rebuild()
            self.lacks_entries = self.code is ShopWithoutMap
            self.seen["rebuilds"] += 1
        await self.change_shops()

    async def drop_keys_and_rebuild(self):
        for name in sorted(self.keyed):
            await self.sql(f"ALTER TABLE {name} DROP CONSTRAINT refers")
        self.keyed.clear()
        await self.rebuild()

    async def add_key_while_a_page_waits(self):
        """The further changes meet in the next page, also if there is no key to add."""
        await self.sql("BEGIN")
        await self.sql("LOCK shops, shops_map IN SHARE ROW EXCLUSIVE MODE")
        await self.change_shops()
        await self.model.describe(self.shops, self.rng.choice(SHOPS))  # so that there is a page
        await self.application.wait_for_blocked_page()
        if unkeyed := sorted(REFERRERS.keys() - self.keyed):
            name = self.rng.choice(unkeyed)
            key = f"FOREIGN KEY {REFERRERS[name]} ON DELETE CASCADE"
            await self.sql(f"ALTER TABLE {name} ADD CONSTRAINT refers {key}")
            self.keyed.add(name)
            self.seen["added keys"] += 1
        await self.sql("COMMIT")

    def events(self, count):
        """Yield from a shuffled deck, so that a short run has each kind."""
        deck = [self.roll_back, self.rebuild, self.drop_keys_and_rebuild, *3 * [self.change_shops]]
        deck += 6 * [
            self.add_key_while_a_page_waits if self.application.can_add_keys else self.change_shops
        ]
        for number in range(count):
            if number % len(deck) == 0:
                self.rng.shuffle(deck)
            is_over = self.code is ShopWithoutMap and self.rng.random() < 0.5
            event = deck[number % len(deck)]
            yield self.roll_forward if is_over and event != self.roll_back else event

    async def check_tables(self):
        """Return the targets that have rows."""
        await self.table.caught_up(PATIENCE_S)
        assert await self.sql("SELECT id, error FROM shops WHERE error IS NOT NULL") == []
        rows = await self.sql(
            f"SELECT id, '{STATE}', state FROM shops UNION ALL SELECT * FROM shops_map"
        )
        found = {(shop, product): json.loads(value or "null") for shop, product, value in rows}
        assert found == {
            (shop, product): value
            for (shop, product), value in self.model.targets.items()
            if product == STATE or not self.lacks_entries
        }
        return set(found)

    async def check_referrers(self, targets):
        for name, before in self.referring.items():
            left = set(await self.sql(f"SELECT * FROM {name}"))
            if name in self.keyed:
                assert before - self.model.gone <= left <= targets, name
                self.seen["kept rows"] += len(left)
                self.seen["cascades"] += len(before - left)
            else:
                assert left == before, name

    async def refer_to_some(self, targets):
        self.model.gone.clear()
        for name, key in REFERRERS.items():
            fitting = sorted(each for each in targets if (each[1] == STATE) == (key == TO_STATE))
            chosen = [each for each in fitting if self.rng.random() < 0.7]
            await self.sql(f"DELETE FROM {name}")
            if chosen:
                await self.sql(f"INSERT INTO {name} VALUES {', '.join(map(repr, chosen))}")
            self.referring[name] = set(chosen)


async def play(url, application, rounds):
    """Return how often each event and outcome has occurred."""
    site = TableRounds(url, application, random.Random(SEED))
    async with contextlib.AsyncExitStack() as stack:
        stack.push_async_exit(site.members)
        stack.push_async_callback(application.close)  # first, because it may hold a lock
        await site.deploy(Shop)
        await site.table.caught_up(PATIENCE_S)
        await site.sql("CREATE UNIQUE INDEX one_product_per_code ON shops_map (id, value)")
        await application.create_referrers()
        for number, event in enumerate(site.events(rounds)):
            try:
                await event()
                targets = await site.check_tables()
                await site.check_referrers(targets)
            except Exception as error:
                error.add_note(f"in round {number}, which began with {event.__name__}")
                raise
            await site.refer_to_some(targets)
    return +site.seen


@pytest.fixture
def direct(server, url):
    return server, url


@pytest.fixture
def pgbouncer(server, pooled_url):
    return server, pooled_url


@pytest.fixture
def pgpool(schema):
    """Its standby replays nothing, so a query that is sent there fails."""
    with Postgresql(tcp=True) as primary, Postgresql(tcp=True, standby_of=primary) as standby:
        standby.ask("SELECT pg_wal_replay_pause()")
        with Pgpool(primary, standby) as proxy:
            yield primary, primary.url(f"schema={schema}", port=proxy.port)


@pytest.fixture
def route(request):
    """The server, and the URL by which the member reaches it."""
    return request.getfixturevalue(request.param)


@POSTGRESQL
@pytest.mark.parametrize(
    "route",
    [
        pytest.param("direct", marks=CORE),
        pytest.param("pgbouncer", marks=LONG),
        pytest.param("pgpool", marks=LONG),
    ],
    indirect=True,
)
async def test_tables_and_referring_rows_follow_the_model_on_postgresql(route, schema, how_many):
    server, url = route
    application = await PostgresqlApplication.connect(server, schema)
    seen = await play(url, application, how_many(short=24, long=500))
    outcomes = {"refused rebuilds", "added keys", "kept rows", "cascades"}
    assert seen.keys() == {"rollbacks", "rebuilds", *outcomes}


@CORE
async def test_tables_and_referring_rows_follow_the_model_on_sqlite(tmp_path, how_many):
    path = tmp_path / "journal.db"
    seen = await play(f"sqlite://{path}", SqliteApplication(path), how_many(short=24, long=500))
    assert seen.keys() == {"rollbacks", "rebuilds"}
