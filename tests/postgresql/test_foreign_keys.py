"""What a table's writes and rebuilds do to the application's rows that refer to it."""

import asyncio

import asyncpg
import pytest
import pytest_asyncio

from node.management.checklist.report import run_checks, running
from node.projections import tables
from node.projections.errors import ProjectionError
from tests.docs.pages import block, quoted
from tests.scenarios.persistence.tenants import Tenant, with_table
from tests.support.checklist import shows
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


def warned(caplog):
    text = quoted("docs/projections.md", "a rebuild deletes or")
    return [record.constraint for record in caplog.records if record.message == text]


@pytest_asyncio.fixture
async def system(request, monkeypatch):
    monkeypatch.setattr(tables, "REHEARSED_STATEMENT_MS", int(1000 * PATIENCE_S))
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
        pytest.param(
            "url",
            CASCADE,
            "; ALTER TABLE tenants_map "
            "ADD parent text GENERATED ALWAYS AS (CASE key WHEN 'x' THEN 'y' END) STORED, "
            f"ADD FOREIGN KEY (id, parent) REFERENCES tenants_map {CASCADE}",
            id="through another entry",
        ),
        pytest.param(
            "url",
            CASCADE,
            '; ALTER TABLE tenants_map ALTER key TYPE text COLLATE "C"'
            f'; ALTER TABLE {NOTES} ALTER "Key" TYPE text COLLATE "POSIX"',
            id="two collations",
        ),
    ],
    indirect=["system"],
)
async def test_writing_a_whole_map_keeps_the_rows_that_refer_to_it(system, sql, action, more):
    sql(notes(action, more))
    await arrange(system, "a", ["y", "n\0l", "x"])
    assert sql(f"TABLE {NOTES}") == ["x|a"]


@pytest.mark.parametrize(
    ("hide", "reveal"),
    [
        ("OWNER TO CURRENT_USER", f"GRANT SELECT ON {NOTES} TO app"),
        (
            "ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY",
            f"ALTER TABLE {NOTES} NO FORCE ROW LEVEL SECURITY",
        ),
    ],
    ids=["privilege", "row security"],
)
async def test_only_rows_that_the_members_can_read_keep_their_entries(system, sql, hide, reveal):
    sql(f"{notes(CASCADE)} ALTER TABLE {NOTES} {hide}; {PLACE} NOT NULL, ADD UNIQUE (id, place)")
    await arrange(system, "b", "yx")  # No row refers to these, so they must be able to exchange.
    assert sql(f"TABLE {NOTES}") == ["x|a"]
    await arrange(system, "a", "xy")
    assert sql(f"TABLE {NOTES}") == []  # The manual lists this among the risks to data.
    assert (await run_checks(running(system, None)))["journal"].status == "warning"
    sql(f"{reveal}; INSERT INTO {NOTES} VALUES ('x', 'a')")
    await arrange(system, "a", "x")
    assert sql(f"TABLE {NOTES}") == ["x|a"]


@pytest.mark.parametrize("is_referred_to", [False, True])
async def test_the_search_for_references_reads_about_a_row_per_entry(system, sql, is_referred_to):
    """By the statistics, all rows refer to one entry, and the map of c does not exist."""
    sql(f"""{notes(CASCADE)} INSERT INTO {NOTES} SELECT 'x', 'a' FROM generate_series(1, 5000);
        CREATE INDEX by_entry ON {NOTES} (id, "Key"); ANALYZE {NOTES}, tenants_map""")
    keys = [str(number) for number in range(40)]
    await arrange(system, "c", keys)
    sql(f"""INSERT INTO {NOTES} SELECT key, id FROM tenants_map WHERE id = 'c' AND {is_referred_to};
        SET ROLE app; CREATE TABLE seen (rows_read bigint, may_scan text);
        CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            INSERT INTO seen VALUES (
                pg_stat_get_xact_tuples_returned('{NOTES}'::regclass)
                    + pg_stat_get_xact_tuples_returned('by_entry'::regclass),
                current_setting('enable_seqscan'));
            RETURN NULL;
        END $$;
        CREATE TRIGGER note AFTER INSERT ON tenants_map EXECUTE FUNCTION note()""")
    await arrange(system, "c", keys[1:])
    assert int(sql("SELECT max(rows_read) FROM seen")[0]) <= 2 * len(keys)
    assert sql("SELECT DISTINCT may_scan FROM seen") == ["on"]


@pytest.mark.parametrize("is_key_new", [False, True], ids=["row", "key"])
async def test_a_write_waits_for_an_uncommitted_reference(system, sql, application, is_key_new):
    if not is_key_new:
        sql(f"{notes(CASCADE)} DELETE FROM {NOTES}")
    pid = application.get_server_pid()
    blocked = f"SELECT 1 FROM pg_stat_activity WHERE {pid} = ANY (pg_blocking_pids(pid))"
    async with application.transaction():
        insert = f"INSERT INTO {NOTES} VALUES ('x', 'a')"
        await application.execute(notes(CASCADE) if is_key_new else insert)
        writing = asyncio.create_task(arrange(system, "a", "yx"))
        await until(lambda: sql(blocked), "the table waits")
    await writing
    assert sql(f"TABLE {NOTES}") == ["x|a"]


@pytest.mark.parametrize("is_noted", [False, True], ids=["no note", "on the removed entry"])
async def test_a_tree_gets_a_new_root_if_no_note_is_at_stake(system, sql, is_noted):
    """The parent of z is y, and that of y is x, unless y comes first."""
    sql(f"""{notes(CASCADE)} DELETE FROM {NOTES} WHERE {not is_noted};
        ALTER TABLE tenants_map ADD parent text GENERATED ALWAYS AS (
            CASE WHEN value #>> '{{}}' <> '0' THEN translate(key, 'yz', 'xy') END) STORED,
        ADD FOREIGN KEY (id, parent) REFERENCES tenants_map""")
    await arrange(system, "a", "yz")
    assert sql(f"TABLE {NOTES}") == []


async def test_a_new_map_does_not_wait_for_a_migration_of_the_notes(system, sql, application):
    sql(notes(DJANGO))
    async with application.transaction():
        await application.execute(f"ALTER TABLE {NOTES} ADD words text")
        await arrange(system, "c", "xy")


@pytest.mark.parametrize(("action", "place"), [("", "a0"), ("ON UPDATE CASCADE", "a7")])
async def test_a_key_to_a_changed_generated_column_keeps_its_row(system, sql, action, place):
    sql(f"""ALTER TABLE tenants_map
            ADD place text GENERATED ALWAYS AS (id || (value #>> '{{}}')) STORED UNIQUE;
        SET ROLE app;
        CREATE TABLE pins (place text REFERENCES tenants_map (place) {CASCADE} {action});
        INSERT INTO pins VALUES ('a0')""")
    await system.entities(Tenant)["a"].run("self.invoices.clear(); self.invoices['x'] = '7'")
    await maps(system)
    assert sql("TABLE pins") == [place]
    assert sql("SELECT id FROM tenants WHERE error IS NOT NULL") == ([] if action else ["a"])


async def test_entries_exchange_unique_values_and_take_their_notes_along_when_they_go(system, sql):
    sql(f"{notes(CASCADE)} {PLACE}, ADD UNIQUE (id, place)")
    await arrange(system, "a", "yx")
    sql("ALTER TABLE tenants_map ALTER place SET NOT NULL")
    await arrange(system, "b", "yx")  # No row refers to these.
    assert sql(f"TABLE {NOTES}") == ["x|a"]
    await arrange(system, "a", "z")
    assert sql(f"TABLE {NOTES}") == []
    sql(f"INSERT INTO {NOTES} VALUES ('z', 'a')")
    await system.entities(Tenant)["a"].run("self.erase()")
    assert list(await maps(system)) == ["b"]
    assert sql(f"TABLE {NOTES}") == []


async def test_keys_of_other_types_keep_their_rows(new_database, server, schema):
    """No extension is on the search path, and the members may not use the schema `hidden`."""
    keys = [
        ('"My; types".ltree', '"My; types".text2ltree(key)', '"My; types".ltree', "'1'"),
        ("hidden.citext", "key", "hidden.citext", "'2'"),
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
                GRANT SELECT ON r{n} TO app; INSERT INTO r{n} VALUES ({value});"""
        sql(f"{script} REVOKE USAGE ON SCHEMA hidden FROM app")
        await arrange(system, "a", "0123456789")
    assert sql("".join(f"SELECT count(*) FROM r{n};" for n in range(len(keys)))) == ["1"] * len(
        keys
    )


@pytest.mark.parametrize(
    ("column", "own", "left", "refused", "status"),
    [
        pytest.param(CODE, "", ["lost", "lost"], [], "warning", id="no remedy"),
        pytest.param(CODE, "NOT NULL", ["ax", "ay"], ["a"], "ok", id="not null"),
        pytest.param(DEFAULTED, "", ["ax", "ay"], [], "ok", id="default"),
    ],
)
async def test_the_check_warns_unless_a_remedy_keeps_references_through_an_exchange(
    system, sql, column, own, left, refused, status
):
    sql(f"""{PLACE}, ADD UNIQUE (id, place); {column}; SET ROLE app;
        CREATE TABLE lines (code text {own} REFERENCES tenants_map (code) ON UPDATE CASCADE);
        INSERT INTO lines VALUES ('ax'), ('ay')""")
    assert (await journal_check(system))["status"] == status
    assert await run(system, "self.invoices.update(x='1', y='0')") == refused
    assert sql("SELECT coalesce(code, 'lost') FROM lines ORDER BY 1") == left


async def test_the_check_names_only_the_keys_that_can_copy_a_null(system, schema, sql):
    """The members can neither read the application's tables nor use their schema."""
    private, follows = f"{schema}_private", "ON UPDATE CASCADE"
    sql(f"""{CODE}, ADD UNIQUE (id, code);
        ALTER TABLE tenants ADD name text UNIQUE GENERATED ALWAYS AS (state ->> 'name') STORED;
        CREATE SCHEMA {private}; CREATE DOMAIN {private}.required AS text NOT NULL;
        CREATE TABLE {private}.safe (
            id text REFERENCES tenants {follows},
            fixed text REFERENCES tenants (name),
            revoked text REFERENCES tenants (name) ON UPDATE SET NULL,
            by_domain {private}.required REFERENCES tenants (name) {follows},
            code text NOT NULL,
            FOREIGN KEY (id, code) REFERENCES tenants_map (id, code) {follows})""")
    assert (await journal_check(system))["status"] == "ok"
    sql(f"""CREATE TABLE {private}.{NOTES} (
            id text NOT NULL, code text,
            name text CONSTRAINT "{{0}}'; %s" REFERENCES tenants (name) {follows} {CASCADE},
            CONSTRAINT pair FOREIGN KEY (id, code) REFERENCES tenants_map (id, code) {follows}
        ) PARTITION BY LIST (id);
        CREATE TABLE {private}.part PARTITION OF {private}.{NOTES} DEFAULT""")
    found, place = await journal_check(system), f"of {private}.{NOTES} (to {schema}.tenants)"
    named = f""""{{0}}'; %s" {place}"""
    assert shows(found, "warning", f"key {named}: drop each")
    assert shows(found, "warning", f"key {named}, pair {place}: declare your column NOT NULL, or")
    assert "unique default" in found["explain"]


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


@pytest.mark.parametrize(
    ("own", "action", "left"),
    [("NOT NULL", "CASCADE", ["b", "a"]), ("", "SET NULL", ["none", "none"])],
    ids=["through a default", "revoked"],
)
async def test_references_follow_an_exchange_between_entities_or_are_revoked(
    system, sql, own, action, left
):
    """Rows that refer to c stay as they are, although the table refuses c."""

    async def name(**names):
        for entity_id, wanted in names.items():
            await system.entities(Tenant)[entity_id].run(f"self.state.old['name'] = {wanted!r}")
        await maps(system)

    await name(a="a", b="b", c="c", d="d")
    slug = f"coalesce(state #>> '{{old,name}}', {'upper(id)' if own else 'NULL'})"
    sql(f"""ALTER TABLE tenants ADD slug text UNIQUE GENERATED ALWAYS AS ({slug}) STORED;
        SET ROLE app;
        CREATE TABLE pages (n serial, slug text {own} REFERENCES tenants (slug) ON UPDATE {action});
        CREATE TABLE bills (slug text REFERENCES tenants (slug) ON UPDATE CASCADE);
        INSERT INTO pages (slug) VALUES ('a'), ('b'); INSERT INTO bills VALUES ('c')""")
    await name(c="d", a="b", b="a")
    await system.cluster.projections.get("table.tenants").retry()
    await until(lambda: sql("SELECT id FROM tenants WHERE error IS NOT NULL") == ["c"])
    assert sql("SELECT slug FROM tenants ORDER BY id") == ["b", "a", "c", "d"]
    assert sql("SELECT coalesce(slug, 'none') FROM pages ORDER BY n; TABLE bills") == [*left, "c"]


async def test_a_referred_entry_with_a_required_place_blocks_a_shift(system, sql):
    sql(f"{notes(CASCADE)} {PLACE} NOT NULL, ADD UNIQUE (id, place)")
    assert await run(system, "self.invoices.clear(); self.invoices.update(w='0', x='1')") == ["a"]
    assert sql(f"TABLE {NOTES}") == ["x|a"]


async def test_a_maps_key_to_itself_cascades_in_a_write_of_single_entries(system, sql):
    """The manual lists this among the risks to data. The parent of x changes from y to z."""
    sql(f"""{notes(CASCADE)} ALTER TABLE tenants_map ADD parent text GENERATED ALWAYS AS (
            CASE key WHEN 'x' THEN translate(value #>> '{{}}', '07', 'yz') END) STORED,
        ADD FOREIGN KEY (id, parent) REFERENCES tenants_map {CASCADE}""")
    assert await run(system, "self.invoices['x'] = '7'; del self.invoices['y']") == []
    assert sql(f"TABLE {NOTES}") == []


@pytest.mark.parametrize(
    ("action", "more", "left"),
    [(CASCADE, PARTITIONED, []), ("ON DELETE SET NULL", "", ["|"])],
    ids=["cascade", "set null"],
)
async def test_a_rebuild_cascades_and_both_it_and_the_check_name_the_key(
    system, schema, sql, caplog, action, more, left
):
    sql(f"ALTER TABLE tenants_map ADD FOREIGN KEY (id) REFERENCES tenants {CASCADE}")
    assert (await journal_check(system))["status"] == "ok"
    sql(notes(action, more))
    assert shows(await journal_check(system), "warning", f"key noted of {schema}.{NOTES} (")
    await rebuild(system)
    assert sorted(await maps(system)) == ["a", "b"]
    assert sql(f"TABLE {NOTES}") == left
    assert warned(caplog) == [f"noted of {NOTES}"]


@pytest.mark.parametrize(
    ("setup", "name"),
    [
        (notes(DJANGO), "noted"),
        (notes("ON DELETE RESTRICT"), "noted"),
        (notes("ON DELETE SET NULL, CONSTRAINT owned CHECK (id IS NOT NULL)"), "owned"),
        (
            notes(f"{CASCADE}, UNIQUE (id)")
            + f"CREATE TABLE pins (id text REFERENCES {NOTES} (id)); INSERT INTO pins VALUES ('a')",
            "pins_id_fkey",
        ),
    ],
    ids=["deferred", "restrict", "set null", "behind a cascade"],
)
async def test_a_rebuild_that_would_stop_the_table_is_refused(system, sql, caplog, setup, name):
    sql(setup)
    with pytest.raises(ProjectionError, match=name) as refusal:
        await rebuild(system)
    assert "DETAIL" not in str(refusal.value)
    await arrange(system, "b", "zy")
    assert sql(f"TABLE {NOTES}") == ["x|a"]
    assert warned(caplog) == []

    sql(f"ALTER TABLE {NOTES} DROP CONSTRAINT noted")
    await rebuild(system)
    await maps(system)
    assert sql(f"ALTER TABLE {NOTES} ADD {KEY}; TABLE {NOTES}") == ["x|a"]


async def test_a_rebuild_that_has_to_wait_is_not_refused(system, sql, application, monkeypatch):
    monkeypatch.setattr(tables, "REHEARSED_STATEMENT_MS", 1000)
    sql(notes(DJANGO))
    async with application.transaction():
        await application.execute(f"DELETE FROM {NOTES}")
        await rebuild(system)
    assert sorted(await maps(system)) == ["a", "b"]


async def test_a_harmless_rebuild_is_not_refused(new_database, server, schema, caplog):
    def sql(text):
        return server.ask(f"\\connect {schema}\nSET ROLE app; SET search_path = {schema};\n{text}")

    async with member(new_database()) as system:
        with_table(system)
        await arrange(system, "a", "x")
        sql(f"""ALTER TABLE tenants_map ADD FOREIGN KEY (id) REFERENCES tenants {DJANGO};
            CREATE TABLE people (id text REFERENCES tenants); INSERT INTO people VALUES (NULL);
            CREATE TABLE public.tenants (n int PRIMARY KEY); INSERT INTO public.tenants VALUES (1);
            CREATE TABLE items (n int REFERENCES public.tenants); INSERT INTO items VALUES (1);
            {notes(DJANGO)} DELETE FROM {NOTES}""")
        for damage in (
            "UPDATE tenants_map SET value = '9'",
            "DROP TABLE tenants, tenants_map CASCADE",
        ):
            sql(damage)
            await rebuild(system)
            assert await maps(system) == {"a": {"x": "0"}}
    assert sql("TABLE items") == ["1"]
    assert warned(caplog) == []
