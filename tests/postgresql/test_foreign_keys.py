"""What a table's writes and rebuilds do to the application's rows that refer to it."""

import asyncio
import contextlib
import re

import asyncpg
import pytest
import pytest_asyncio

from node import Entity, command
from node.management.checklist.report import run_checks, running
from node.services.projections.errors import ProjectionError
from tests.docs.pages import block
from tests.scenarios.persistence.tenants import Account, Tenant, with_table
from tests.support.checklist import check_store, shows
from tests.support.tables import maps, member, rows
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.postgresql, pytest.mark.core]
NOTES = '"My; notes"'
CASCADE, DJANGO = "ON DELETE CASCADE", "DEFERRABLE INITIALLY DEFERRED"
KEY = 'CONSTRAINT noted FOREIGN KEY ("Key", id) REFERENCES tenants_map (key, id)'
PLACE = "ALTER TABLE tenants_map ADD place text GENERATED ALWAYS AS (value #>> '{}') STORED"
# These tests' values are strings, so an entry's code comes from its key while it has a value.
CODE_OF_ENTRY = "CASE WHEN value IS NOT NULL THEN id || key END"
CODE = f"ALTER TABLE tenants_map ADD code text UNIQUE GENERATED ALWAYS AS ({CODE_OF_ENTRY}) STORED"
DEFAULTED = block("docs/projections.md", "default").replace("value ->> 'code'", CODE_OF_ENTRY)
PARTITIONED = f"PARTITION BY LIST (id); CREATE TABLE part PARTITION OF {NOTES} DEFAULT"

# The parent of x is y while its value is 0, and z while it is 7.
PARENT = """ALTER TABLE tenants_map ADD parent text GENERATED ALWAYS AS (
    CASE key WHEN 'x' THEN translate(value #>> '{}', '07', 'yz') END) STORED"""
TO_PARENT = "ADD CONSTRAINT tree FOREIGN KEY (id, parent) REFERENCES tenants_map"


class TenantWithoutMap(Entity[Account], name="tables.tenant", shard_count=4):
    @command
    def raise_price(self) -> None:
        self.state.price += 1


class Order(Entity[dict[str, str]], name="foreign-keys.order"):
    @command
    def move(self, tenant: str) -> None:
        self.state = {"tenant": tenant}


def notes(action, more=""):
    """Return the SQL for a table of the application with one row, which refers to x of a."""
    return f"""SET ROLE app;
        CREATE TABLE {NOTES} ("Key" varchar(9), id text, {KEY} {action}) {more};
        RESET ROLE; INSERT INTO {NOTES} VALUES ('x', 'a');"""


async def arrange(system, entity_id, keys):
    """Number the keys. With more changes than entries, the table writes the whole map."""
    wanted = {key: str(place) for place, key in enumerate(keys)}
    code = f"self.invoices.clear(); self.invoices.update({wanted!r})"
    await system.entities(Tenant)[entity_id].run(code)
    assert (await maps(system))[entity_id] == {
        key.replace("\0", "\uffff0"): place for key, place in wanted.items()
    }
    assert await rows(system, "SELECT error FROM tenants WHERE error IS NOT NULL") == []


async def run(system, code):
    """Change the entity a, and return the ids that the table then refuses."""
    await system.entities(Tenant)["a"].run(code)
    await maps(system)
    return [row[0] for row in await rows(system, "SELECT id FROM tenants WHERE error IS NOT NULL")]


async def journal_check(system):
    return (await run_checks(running(system, None)))["journal"]._asdict()


async def rebuild(system):
    await system.cluster.projections.get("table.tenants").rebuild()


async def objection(system):
    """Wait until the table has stopped, and return its error."""

    def errors():
        statuses = system.cluster.projections.state()
        return [each["error"] for each in statuses if each["name"] == "table.tenants"]

    await until(lambda: any(errors()), "the table stops")
    return errors()[0]


async def resume(system):
    await system.cluster.projections.get("table.tenants").retry()
    return await maps(system)


@pytest_asyncio.fixture
async def system(request):
    async with member(request.getfixturevalue(getattr(request, "param", "url"))) as started:
        with_table(started)
        for entity_id in "ab":
            await arrange(started, entity_id, "xyz")
        yield started


@pytest_asyncio.fixture
async def application(system, server, schema):
    connection = await asyncpg.connect(server.url(), server_settings={"search_path": schema})
    yield connection
    await connection.close()


@pytest.mark.parametrize(
    ("system", "action", "more"),
    [
        pytest.param("url", CASCADE, "", id="cascade"),
        pytest.param("pooled_url", "ON DELETE SET NULL", "", id="set null, pooled"),
        pytest.param("url", DJANGO, "", id="deferred"),
        pytest.param("url", CASCADE, PARTITIONED, id="partitioned"),
        pytest.param("url", CASCADE, f"; {PARENT}, {TO_PARENT}", id="beside a key to itself"),
        pytest.param(
            "url", CASCADE, f"; RESET ROLE; ALTER TABLE {NOTES} OWNER TO postgres", id="unreadable"
        ),
    ],
    indirect=["system"],
)
async def test_writing_a_whole_map_keeps_the_rows_that_refer_to_it(system, sql, action, more):
    sql(notes(action, more))
    await arrange(system, "a", ["x", "n\0l", "y"])
    assert sql(f"TABLE {NOTES}") == ["x|a"]


@pytest.mark.parametrize(
    "layout",
    [
        """ALTER TABLE tenants_map RENAME TO target;
        CREATE TABLE tenants_map (LIKE target INCLUDING ALL) PARTITION BY LIST (id);
        ALTER TABLE tenants_map ATTACH PARTITION target DEFAULT""",
        """CREATE TABLE target (LIKE tenants_map INCLUDING ALL) PARTITION BY LIST (id);
        ALTER TABLE target ATTACH PARTITION tenants_map DEFAULT""",
    ],
    ids=["a partition of the map", "the map is a partition"],
)
@pytest.mark.parametrize("target", ["target", "tenants_map"])
async def test_a_key_counts_on_any_level_of_a_partitioned_map(system, sql, layout, target):
    sql(f"BEGIN; SET ROLE app; {layout}; {notes(CASCADE).replace('tenants_map', target)} COMMIT")
    await arrange(system, "a", "yx")
    with pytest.raises(ProjectionError, match=f"key noted of {NOTES} until"):
        await rebuild(system)
    assert sql(f"TABLE {NOTES}") == ["x|a"]


@pytest.mark.parametrize("isolation", ["read committed", "repeatable read"])
async def test_a_key_counts_if_it_is_added_while_a_page_waits(
    new_database, server, schema, isolation
):
    url = new_database()
    server.ask(f"ALTER DATABASE {schema} SET default_transaction_isolation = '{isolation}'")
    address = {"host": server.host, "port": server.port, "database": schema, "user": "postgres"}
    blocked = "SELECT 1 FROM pg_locks WHERE relation = 'tenants_map'::regclass AND NOT granted"

    def sql(text):
        return server.ask(f"\\connect {schema}\nSET search_path = {schema};\n{text}")

    async with member(url) as system, contextlib.AsyncExitStack() as stack:
        migration = await asyncpg.connect(**address, server_settings={"search_path": schema})
        stack.push_async_callback(migration.close)
        with_table(system)
        await arrange(system, "a", "xyz")
        await migration.execute(f"{notes(CASCADE)} ALTER TABLE {NOTES} DROP CONSTRAINT noted")
        async with migration.transaction():
            await migration.execute(f"ALTER TABLE {NOTES} ADD {KEY} {CASCADE}")
            writing = asyncio.create_task(arrange(system, "a", "yx"))
            await until(lambda: sql(blocked), "the table waits")
        await writing
    assert sql(f"TABLE {NOTES}") == ["x|a"]


async def test_a_whole_map_keeps_an_entry_with_an_uncommitted_reference(system, sql, application):
    sql(f"{notes(CASCADE)} DELETE FROM {NOTES}")
    async with application.transaction():
        await application.execute(f"INSERT INTO {NOTES} VALUES ('x', 'a')")
        await arrange(system, "a", "yx")
    assert sql(f"TABLE {NOTES}") == ["x|a"]


async def test_code_without_the_map_keeps_its_rows_until_an_erasure(url, sql):
    async with member(url) as system:
        with_table(system)
        await arrange(system, "a", "x")
        await arrange(system, "b", "y")
        await system.cluster.projections.get("table.tenants").caught_up(PATIENCE_S)
        system.cluster.projections.stop(name="table.tenants")
        await until(lambda: not system.cluster.projections.state(), "the table stops")
        await system.entities(Tenant)["b"].run("self.erase()")
    sql(notes(CASCADE))
    async with member(url) as system:
        await system.host(TenantWithoutMap, table="tenants")["a"].raise_price()
        assert await maps(system) == {"a": {"x": "0"}}
    async with member(url) as system:
        with_table(system)
        assert await maps(system) == {"a": {"x": "0"}}
    assert sql(f"SELECT state ->> 'price' FROM tenants; TABLE {NOTES}") == ["1", "x|a"]


async def test_a_map_to_which_no_key_refers_shifts_its_required_places(system, sql):
    sql(f"""{PLACE} NOT NULL, ADD UNIQUE (id, place);
        {block("docs/projections.md", "key")}; INSERT INTO bills VALUES ('a', 7)""")
    await arrange(system, "a", "wzyx")
    assert sql("TABLE bills") == ["a|7"]


async def test_a_tree_to_which_no_other_table_refers_loses_a_parent(system, sql):
    sql(f"{PARENT}, {TO_PARENT}")
    await arrange(system, "a", "z")


async def test_rows_go_only_with_their_entity_or_entry(system, sql):
    """The keys of the manual, and one from a generated column of the application's own table."""
    sql(f"""{notes(CASCADE)} {PLACE}, ADD UNIQUE (id, place),
            ADD FOREIGN KEY (id) REFERENCES tenants {CASCADE};
        CREATE TABLE bills (id text REFERENCES tenants {CASCADE} ON UPDATE CASCADE);
        CREATE TABLE mails (body jsonb,
            id text GENERATED ALWAYS AS (body ->> 0) STORED REFERENCES tenants {CASCADE});
        CREATE TABLE reviews (id text REFERENCES tenants {DJANGO});
        INSERT INTO {NOTES} VALUES ('y', 'a'); INSERT INTO reviews VALUES ('b');
        INSERT INTO bills VALUES ('a'), ('b'); INSERT INTO mails VALUES ('["a"]'), ('["b"]')""")
    left = f"TABLE {NOTES} ORDER BY 1; TABLE bills; SELECT id FROM mails; TABLE reviews"
    assert (await journal_check(system))["status"] == "ok"
    await arrange(system, "a", "yx")
    assert await run(system, "self.invoices.update(x='0', y='1')") == []
    assert sql(left) == ["x|a", "y|a", *"ababb"]
    await arrange(system, "a", "y")
    assert sql(left) == ["y|a", *"ababb"]
    assert await run(system, "self.erase()") == []
    assert sql(left) == [*"bbb"]


async def test_a_whole_map_does_not_wait_for_a_migration_of_the_notes(system, sql, application):
    sql(notes(DJANGO))
    async with application.transaction():
        await application.execute(f"ALTER TABLE {NOTES} ADD words text")
        await arrange(system, "c", "xy")
        await arrange(system, "a", "zyx")


@pytest.mark.parametrize(("action", "place"), [("", "a0"), ("ON UPDATE CASCADE", "a7")])
async def test_a_key_to_a_changed_generated_column_keeps_its_row(system, sql, action, place):
    sql(f"""ALTER TABLE tenants_map
            ADD place text GENERATED ALWAYS AS (id || (value #>> '{{}}')) STORED UNIQUE;
        SET ROLE app;
        CREATE TABLE pins (place text NOT NULL REFERENCES tenants_map (place) {CASCADE} {action});
        INSERT INTO pins VALUES ('a0')""")
    await system.entities(Tenant)["a"].run("self.invoices.clear(); self.invoices['x'] = '7'")
    await maps(system)
    assert sql("TABLE pins") == [place]
    assert sql("SELECT id FROM tenants WHERE error IS NOT NULL") == ([] if action else ["a"])


async def test_keys_of_other_types_keep_their_rows(new_database, server, schema):
    """No extension is on the search path, and the members may not use the schema `hidden`."""
    keys = [
        ('"My; types".ltree', '"My; types".text2ltree(key)', '"My; types".ltree', "'1'"),
        ("char(8)", "key", "text", "'2       '"),
        ("hidden.citext", "'a' || key", "hidden.citext", "'A2'"),
        ("text", "key", "hidden.citext", "'3'"),
        ("text", "key", "varchar(9)", "'4'"),
        ("bigint", "key::bigint", "int", "5"),
        ("numeric", "key::numeric", "int", "6"),
        ("code", "key", "text", "'7'"),
        ("text[]", "ARRAY[key]", "text[]", "'{8}'"),
        ("size", "CASE key WHEN '9' THEN 'big'::size END", "size", "'big'"),
    ]

    def sql(text):
        return server.ask(f"\\connect {schema}\nSET search_path = {schema};\n{text}")

    async with member(new_database()) as system:
        with_table(system)
        await arrange(system, "a", "123456789")
        script = """CREATE SCHEMA "My; types"; CREATE EXTENSION ltree SCHEMA "My; types";
            CREATE SCHEMA hidden; CREATE EXTENSION citext SCHEMA hidden;
            GRANT USAGE ON SCHEMA "My; types", hidden TO app;
            CREATE DOMAIN code AS text; CREATE TYPE size AS ENUM ('big');"""
        for n, (target, source, own, value) in enumerate(keys):
            script += f"""
                ALTER TABLE tenants_map ADD c{n} {target} UNIQUE
                    GENERATED ALWAYS AS ({source}) STORED;
                CREATE TABLE r{n} (c {own} REFERENCES tenants_map (c{n}) {CASCADE});
                INSERT INTO r{n} VALUES ({value});"""
        sql(f"{script} REVOKE USAGE ON SCHEMA hidden FROM app")
        await arrange(system, "a", "0123456789")
    assert sql("".join(f"SELECT count(*) FROM r{n};" for n in range(len(keys)))) == ["1"] * len(
        keys
    )


@pytest.mark.parametrize(
    ("column", "own", "refused"),
    [
        pytest.param(CODE, "NOT NULL", ["a"], id="not null"),
        pytest.param(DEFAULTED, "", [], id="default"),
    ],
)
async def test_each_remedy_keeps_references_through_an_exchange(system, sql, column, own, refused):
    sql(f"""{PLACE}, ADD UNIQUE (id, place); {column}; SET ROLE app;
        CREATE TABLE lines (code text {own} REFERENCES tenants_map (code) ON UPDATE CASCADE);
        INSERT INTO lines VALUES ('ax'), ('ay')""")
    assert (await journal_check(system))["status"] == "ok"
    assert await run(system, "self.invoices.update(x='1', y='0')") == refused
    assert sql("TABLE lines ORDER BY 1") == ["ax", "ay"]


@pytest.mark.parametrize(
    ("action", "remedy", "repair"),
    [
        ("CASCADE", "declare its column code NOT NULL", "ALTER code SET NOT NULL"),
        ("SET NULL", "remove its ON UPDATE action", "DROP CONSTRAINT ordered"),
    ],
    ids=["cascade", "set null"],
)
async def test_a_key_that_an_exchange_would_empty_stops_the_table_until_it_is_repaired(
    system, sql, action, remedy, repair
):
    sql(f"""{PLACE}, ADD UNIQUE (id, place); {CODE};
        CREATE TABLE lines (
            code text CONSTRAINT ordered REFERENCES tenants_map (code) ON UPDATE {action});
        INSERT INTO lines VALUES ('ax'), ('ay')""")
    await system.entities(Tenant)["a"].run("self.invoices.update(x='1', y='0')")
    error, found = await objection(system), await journal_check(system)
    assert ("key ordered of lines" in error, remedy in error) == (True, True)
    assert found["status"] == "failed"
    assert error.endswith(found["explain"])

    sql(f"ALTER TABLE lines {repair}")
    await system.entities(Tenant)["a"].run("self.invoices.update(x='7', y='8')")
    assert (await resume(system))["a"] == {"x": "7", "y": "8", "z": "2"}
    assert sql("TABLE lines ORDER BY 1") == ["ax", "ay"]


async def test_a_cascading_key_of_a_map_to_itself_stops_the_table(system, sql):
    sql(f"{notes(CASCADE)} {PARENT}, {TO_PARENT} {CASCADE}")
    await system.entities(Tenant)["a"].run("self.invoices['x'] = '7'; del self.invoices['y']")
    error = await objection(system)
    assert "key tree of tenants_map" in error
    assert error.endswith("remove its ON DELETE CASCADE")
    with pytest.raises(ProjectionError, match="key tree of tenants_map"):
        await rebuild(system)

    sql("ALTER TABLE tenants_map DROP CONSTRAINT tree")
    assert (await resume(system))["a"] == {"x": "7", "z": "2"}
    assert sql(f"TABLE {NOTES}") == ["x|a"]


async def test_a_cascading_key_from_the_table_of_another_type_stops_the_table(
    system, sql, application
):
    """The order leaves the tenant before that is erased, but the table of orders lags."""
    order = system.host(Order, table="orders")["1"]
    await order.move("a")
    await system.cluster.projections.get("table.orders").caught_up(PATIENCE_S)
    sql(f"""ALTER TABLE orders ADD tenant text GENERATED ALWAYS AS (state ->> 'tenant') STORED
            CONSTRAINT sold_by REFERENCES tenants {CASCADE};
        CREATE TABLE bills (id text REFERENCES orders {CASCADE}); INSERT INTO bills VALUES ('1')""")
    async with application.transaction():
        await application.execute(
            "SELECT FROM tenure_projections WHERE name = 'table.orders' FOR UPDATE"
        )
        await order.move("b")
        await system.entities(Tenant)["a"].run("self.erase()")
        assert "key sold_by of orders" in await objection(system)
    assert shows(await journal_check(system), "failed", "key sold_by of orders")
    assert sql("TABLE bills") == ["1"]


@pytest.mark.parametrize(("table", "column"), [("orders", "state"), ("orders_map", "value")])
async def test_a_cascading_key_from_a_table_in_another_schema_stops_the_table(
    system, server, schema, sql, table, column
):
    """Covers I-1822. The other journal's members have stopped, so their table lags."""
    other = f"{schema}_sales"
    async with member(server.url(f"schema={other}")) as sales:
        await sales.host(Order, table="orders")["1"].move("a")
        await sales.cluster.projections.get("table.orders").caught_up(PATIENCE_S)
    sql(f"""INSERT INTO {other}.orders_map SELECT id, 'k', state FROM {other}.orders;
        ALTER TABLE {other}.{table}
            ADD tenant text GENERATED ALWAYS AS ({column} ->> 'tenant') STORED
            CONSTRAINT sold_by REFERENCES tenants {CASCADE};
        ALTER TABLE {other}.{table} OWNER TO postgres;
        REVOKE ALL ON SCHEMA {other} FROM app""")
    await system.entities(Tenant)["a"].run("self.erase()")

    def is_decided():
        stopped = any(each["error"] for each in system.cluster.projections.state())
        return stopped or sql("SELECT id FROM tenants") == ["b"]

    await until(is_decided)
    assert sql(f"SELECT id FROM {other}.{table}") == ["1"]
    assert f"key sold_by of {other}.{table} " in await objection(system)
    assert shows(await journal_check(system), "failed", "key sold_by")


async def test_a_table_of_the_application_may_have_the_columns_of_a_map(system, sql):
    sql(f"""CREATE TABLE options_map (id text, key text, value jsonb,
            tenant text GENERATED ALWAYS AS (value ->> 0) STORED REFERENCES tenants {CASCADE});
        CREATE TABLE options (id text);
        INSERT INTO options_map VALUES ('1', 'k', '["a"]'), ('2', 'k', '["b"]')""")
    assert await run(system, "self.erase()") == []
    assert sql("SELECT id FROM options_map") == ["2"]


async def test_the_check_names_each_unsafe_key_and_no_other(system, url, schema, sql, capsys):
    """The members can neither read the application's tables nor use their schema."""
    private, follows = f"{schema}_private", "ON UPDATE CASCADE"

    async def check():
        return (await asyncio.to_thread(check_store, capsys, url))["journal"]

    sql(f"""{CODE}, ADD UNIQUE (id, code);
        ALTER TABLE tenants ADD UNIQUE (id, seq),
            ADD name text UNIQUE GENERATED ALWAYS AS (state ->> 'name') STORED;
        CREATE SCHEMA {private}; CREATE DOMAIN {private}.required AS text NOT NULL;
        CREATE TABLE {private}.safe (
            id text REFERENCES tenants {follows},
            revoked text REFERENCES tenants ON UPDATE SET NULL,
            fixed text REFERENCES tenants (name),
            by_domain {private}.required REFERENCES tenants (name) {follows},
            code text NOT NULL,
            FOREIGN KEY (id, code) REFERENCES tenants_map (id, code) {follows})""")
    assert (await check())["status"] == "ok"
    sql(f"""CREATE TABLE {private}.{NOTES} (
            id text NOT NULL, "Code" text, seq bigint,
            name text CONSTRAINT "{{0}}'; %s" REFERENCES tenants (name) ON UPDATE SET DEFAULT,
            CONSTRAINT pair FOREIGN KEY (id, "Code") REFERENCES tenants_map (id, code) {follows},
            CONSTRAINT version FOREIGN KEY (id, seq) REFERENCES tenants (id, seq) {follows}
        ) PARTITION BY LIST (id);
        CREATE TABLE {private}.part PARTITION OF {private}.{NOTES} DEFAULT""")
    found = await check()
    assert found["status"] == "failed"
    named = re.findall(rf"key (.+?) of {private}\.{NOTES} could [^:]+: ([^;,]+)", found["explain"])
    assert found["explain"].count("foreign key") == len(named)
    assert dict(named) == {
        '"{0}\'; %s"': "remove its ON UPDATE action",
        "pair": 'declare its column "Code" NOT NULL',
        "version": "declare its column seq NOT NULL",
    }


async def test_the_check_does_not_pass_keys_that_it_cannot_read(system, sql):
    sql("REVOKE SELECT ON tenure_projections FROM app")
    assert shows(await journal_check(system), "skipped", "foreign keys were not checked")


async def test_an_exchange_succeeds_beside_following_keys_and_a_copying_trigger(system, sql):
    """Each of these updates the application's rows during an exchange, or could."""
    sql(f"""{notes("ON UPDATE CASCADE")} {PLACE}, ADD UNIQUE (id, place),
            ADD name text UNIQUE GENERATED ALWAYS AS (id || key) STORED;
        SET ROLE app;
        CREATE TABLE lines (
            name text NOT NULL REFERENCES tenants_map (name) ON UPDATE CASCADE, at text);
        INSERT INTO lines VALUES ('ax', '0'), ('ay', '1');
        CREATE FUNCTION copy_place() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            UPDATE lines SET at = NEW.place WHERE name = NEW.name; RETURN NULL; END $$;
        CREATE TRIGGER copy AFTER INSERT OR UPDATE ON tenants_map
            FOR EACH ROW EXECUTE FUNCTION copy_place()""")
    await arrange(system, "a", "yx")
    assert sql(f"TABLE lines ORDER BY name; TABLE {NOTES}") == ["ax|1", "ay|0", "x|a"]


async def test_references_follow_an_exchange_between_entities_through_a_default(system, sql):
    """Rows that refer to c stay as they are, although the table refuses c."""

    async def name(**names):
        for entity_id, wanted in names.items():
            await system.entities(Tenant)[entity_id].run(f"self.state.old['name'] = {wanted!r}")
        await maps(system)

    await name(a="a", b="b", c="c", d="d")
    slug = "coalesce(state #>> '{old,name}', upper(id))"
    sql(f"""ALTER TABLE tenants ADD slug text NOT NULL UNIQUE GENERATED ALWAYS AS ({slug}) STORED;
        CREATE TABLE pages (n serial, slug text REFERENCES tenants (slug) ON UPDATE CASCADE);
        INSERT INTO pages (slug) VALUES ('a'), ('b'), ('c')""")
    await name(c="d", a="b", b="a")
    await system.cluster.projections.get("table.tenants").retry()
    await until(lambda: sql("SELECT id FROM tenants WHERE error IS NOT NULL") == ["c"])
    assert sql("SELECT slug FROM tenants ORDER BY id") == ["b", "a", "c", "d"]
    assert sql("SELECT slug FROM pages ORDER BY n") == ["b", "a", "c"]


async def test_a_required_place_blocks_a_shift_if_a_key_refers_to_the_map(system, sql):
    sql(f"{notes(CASCADE)} {PLACE} NOT NULL, ADD UNIQUE (id, place)")
    assert await run(system, "self.invoices.clear(); self.invoices.update(y='0', x='1')") == ["a"]
    sql("ALTER TABLE tenants_map ALTER place DROP NOT NULL")
    assert (await resume(system))["a"] == {"x": "1", "y": "0"}
    assert sql(f"TABLE {NOTES}") == ["x|a"]


async def test_a_key_to_itself_blocks_a_new_parent_if_a_key_refers_to_the_map(system, sql):
    sql(f"{notes(CASCADE)} {PARENT}, {TO_PARENT}")
    assert await run(system, "self.invoices.clear(); self.invoices.update(z='2', x='7')") == ["a"]
    sql("ALTER TABLE tenants_map DROP CONSTRAINT tree")
    assert (await resume(system))["a"] == {"x": "7", "z": "2"}
    assert sql(f"TABLE {NOTES}") == ["x|a"]


@pytest.mark.parametrize(
    ("setup", "table"),
    [
        pytest.param(notes(CASCADE, PARTITIONED), NOTES, id="cascade"),
        pytest.param(notes(DJANGO), NOTES, id="deferred"),
        pytest.param(f"{notes(CASCADE)} DELETE FROM {NOTES}", NOTES, id="unused"),
        pytest.param(
            f"""CREATE TABLE bills (id text CONSTRAINT noted REFERENCES tenants {CASCADE});
            INSERT INTO bills VALUES ('a')""",
            "bills",
            id="to the states",
        ),
        pytest.param(
            """ALTER TABLE tenants ADD first text GENERATED ALWAYS AS ('y') STORED,
            ADD CONSTRAINT noted FOREIGN KEY (id, first) REFERENCES tenants_map""",
            "tenants",
            id="from the states to the map",
        ),
    ],
)
async def test_a_rebuild_is_refused_until_the_key_is_dropped(system, sql, setup, table):
    sql(f"{setup}; UPDATE tenants_map SET value = '9' WHERE id = 'a'")
    before = sql(f"SELECT count(*) FROM {table}")
    with pytest.raises(ProjectionError, match=f"drop the foreign key noted of {table} until"):
        await rebuild(system)
    await arrange(system, "b", "zy")
    assert sql(f"SELECT count(*) FROM {table}") == before

    sql(f"ALTER TABLE {table} DROP CONSTRAINT noted")
    await rebuild(system)
    assert (await maps(system))["a"] == {"x": "0", "y": "1", "z": "2"}


async def test_a_rebuild_of_a_dropped_table_is_refused_beside_a_key_to_the_other(system, sql):
    sql(f"{notes(CASCADE)} DROP TABLE tenants")
    with pytest.raises(ProjectionError, match="key noted of"):
        await rebuild(system)
    assert sql(f"TABLE {NOTES}") == ["x|a"]


async def test_a_table_that_has_lost_its_position_is_not_emptied_beside_a_key(system, sql):
    sql(f"{notes(CASCADE)} DELETE FROM tenure_projections")
    await system.entities(Tenant)["b"].run("self.erase()")
    assert f"drop the foreign key noted of {NOTES}" in await objection(system)
    assert sql(f"TABLE {NOTES}") == ["x|a"]

    sql(f"ALTER TABLE {NOTES} DROP CONSTRAINT noted")
    assert list(await resume(system)) == ["a"]
    assert sql(f"ALTER TABLE {NOTES} ADD {KEY}; TABLE {NOTES}") == ["x|a"]


async def test_empty_tables_that_a_migration_has_created_with_a_key_are_filled(url, schema, sql):
    sql(f"""SET ROLE app; CREATE SCHEMA {schema};
        CREATE TABLE tenants (id text PRIMARY KEY, seq bigint, state jsonb, error text);
        CREATE TABLE bills (id text REFERENCES tenants {CASCADE})""")
    async with member(url) as system:
        with_table(system)
        await arrange(system, "a", "x")


async def test_keys_within_the_tables_or_to_others_allow_a_rebuild(new_database, server, schema):
    def sql(text):
        return server.ask(f"\\connect {schema}\nSET ROLE app; SET search_path = {schema};\n{text}")

    async with member(new_database()) as system:
        with_table(system)
        await arrange(system, "a", "x")
        sql(f"""ALTER TABLE tenants_map ADD FOREIGN KEY (id) REFERENCES tenants {DJANGO};
            ALTER TABLE tenants ADD boss text GENERATED ALWAYS AS (id) STORED REFERENCES tenants;
            CREATE TABLE public.tenants (n int PRIMARY KEY); INSERT INTO public.tenants VALUES (1);
            CREATE TABLE items (n int REFERENCES public.tenants); INSERT INTO items VALUES (1)""")
        for damage in (
            "UPDATE tenants_map SET value = '9'",
            "DROP TABLE tenants, tenants_map CASCADE",
        ):
            sql(damage)
            await rebuild(system)
            assert await maps(system) == {"a": {"x": "0"}}
    assert sql("TABLE items") == ["1"]
