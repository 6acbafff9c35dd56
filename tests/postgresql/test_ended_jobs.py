"""The list of ended jobs on PostgreSQL: the rows that a page reads, and upgrades from 0.13."""

import pytest

from node.journal import errors, postgresql_outcomes
from node.journal.conformance import NAME, claim, write
from node.journal.outcomes import OUTCOME_PREFIX, OutcomeScan, Place
from node.journal.postgresql_tables import SCHEMA
from node.journal.store import Receipt
from tests.docs.pages import block
from tests.postgresql.journals import add_member, install
from tests.postgresql.requests import until

__all__ = ["install"]
pytestmark = [pytest.mark.postgresql, pytest.mark.core]

RARE, COMMON = b"r" * 16, b"c" * 16
SCAN = OutcomeScan(*NAME[:2], None, [RARE], 10)
JOBS = 10_000
INDEXES = """SELECT count(to_regclass('tenure_journal_outcomes'))
    + count(to_regclass('tenure_journal_outcomes_of'))"""


async def end_a_job(journal):
    receipts = {OUTCOME_PREFIX + b"k" * 16: Receipt(RARE, b"outcome")}
    await write(journal, await claim(journal), b"event", receipts=receipts)


async def answers(journal):
    return [row.answer for row in await journal._job_outcomes(SCAN)]


@pytest.mark.parametrize("entities", [1, JOBS])
async def test_a_page_reads_no_more_rows_than_it_returns(connect, url, schema, sql, entities):
    journal = connect(f"{url}&application_name={schema}")
    await end_a_job(journal)
    assert await answers(journal) == [b"outcome"]  # planned on empty tables
    sql(f"""ALTER TABLE tenure_journal_receipts SET (autovacuum_enabled = off);
        INSERT INTO tenure_journal_streams SELECT 100 + n, id, 0, 0, 0, 0, 0, ('e' || n)::bytea
        FROM generate_series(0, {entities - 1}) n, tenure_journal_types;
        INSERT INTO tenure_journal_receipts
        SELECT 100 + n % {entities}, 4e15 + n / 1000, 0, prefix || md5(n::text)::bytea,
            '{COMMON.decode()}', ''
        FROM generate_series(1, {JOBS}) n, unnest(ARRAY[decode('ff44', 'hex'), 'call']) prefix""")
    common, middle = SCAN._replace(digests=[COMMON, RARE]), Place(int(4e15) + 5, 100, b"\xff\xff")
    scans = {
        "a rare job": (SCAN, 1),
        "a rare entity": (common._replace(entity_id=NAME.entity_id), 1),
        "a rare job of a busy entity": (SCAN._replace(entity_id=b"e0"), 0),
        "first page": (common, 10),
        "middle page": (common._replace(before=middle), 10),
        "first of an entity": (common._replace(entity_id=b"e0"), 1),
        "middle of an entity": (common._replace(entity_id=b"e0", before=middle), 0),
    }
    for statistics in ("SELECT 1", "ANALYZE tenure_journal_receipts, tenure_journal_streams"):
        sql(statistics)
        for name, (scan, least) in scans.items():
            found = await journal._job_outcomes(scan)
            assert least <= len(found) <= 10, name
            places = [scan.before, *(row.place for row in found)]
            assert places == sorted(set(places), reverse=True), name
    await journal.close()
    sessions = f"FROM pg_stat_activity WHERE application_name LIKE '{schema}%'"
    await until(lambda: sql(f"SELECT count(*) {sessions}") == ["0"])
    counts = sql(
        f"""SELECT seq_tup_read + (SELECT sum(idx_tup_read) FROM pg_stat_user_indexes i
            WHERE i.relid = t.relid), relname FROM pg_stat_user_tables t
        WHERE schemaname = '{schema}' ORDER BY 1 DESC"""
    )
    assert 40 < int(counts[0].partition("|")[0]) < 300, counts


async def test_the_same_job_of_another_cluster_or_type_is_not_wanted(connect):
    journal = connect()
    await end_a_job(journal)
    scans = SCAN, SCAN._replace(cluster="other"), SCAN._replace(type_name="other")
    wanted = [any(row.is_wanted for row in await journal._job_outcomes(each)) for each in scans]
    assert wanted == [True, False, False]


async def test_the_first_writer_upgrades_a_journal_of_0_13(connect, sql, install):
    install("0.13")
    journal = connect()
    assert sql(INDEXES) == ["0"]
    await end_a_job(journal)
    assert sql(INDEXES) == ["2"]
    assert await answers(journal) == [b"outcome"]


async def test_role_that_may_not_upgrade_works_and_lists_after_the_owners_script(
    connect, server, schema, sql, install
):
    install("0.13")
    journal = connect(member := add_member(sql, server, schema))
    with pytest.raises(errors.JournalFormatError, match="setup script"):
        await end_a_job(journal)
    sql(f"SET ROLE app; {SCHEMA.script(schema)}")
    journal = connect(member)
    await end_a_job(journal)
    assert await answers(journal) == [b"outcome"]


async def test_a_large_table_is_not_locked_and_gets_the_documented_indexes(
    connect, schema, sql, install
):
    install("0.13")
    journal = connect()
    await end_a_job(journal)
    sql("DROP INDEX tenure_journal_outcomes, tenure_journal_outcomes_of")
    sql(SCHEMA.script(schema).replace(str(postgresql_outcomes.LOCKED_BYTES_MAX), "0"))
    assert sql(INDEXES) == ["0"]
    with pytest.raises(errors.JournalUnavailableError, match="indexes-of-ended-jobs"):
        await answers(journal)
    sql(block("docs/jobs.md", "indexes"))
    assert await answers(journal) == [b"outcome"]
    definitions = f"""SELECT replace(indexdef, schemaname, '') FROM pg_indexes
        WHERE schemaname = '{schema}' AND indexname LIKE '%outcomes%' ORDER BY 1"""
    documented = sql(definitions)
    sql(f"DROP INDEX tenure_journal_outcomes, tenure_journal_outcomes_of; {SCHEMA.script(schema)}")
    assert sql(definitions) == documented


async def test_a_list_does_not_create_a_dropped_journal_again(connect, schema, sql):
    journal = connect()
    await end_a_job(journal)
    sql(f"DROP SCHEMA {schema} CASCADE; SET ROLE app; CREATE SCHEMA {schema}")
    with pytest.raises(errors.JournalReplacedError):
        await answers(journal)
    assert sql("SELECT to_regclass('tenure_journal_meta') IS NULL") == ["t"]
