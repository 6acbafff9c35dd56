"""The manual's import, export and retirement work as written, from the first step to the last."""

import json
import time

import pytest

from bench.harness.processes import Members
from tests.docs.import_site import APP, EXPORTED, PAGE, ImportSite
from tests.docs.pages import block, quoted
from tests.support.waiting import block_until

pytestmark = [pytest.mark.postgresql, pytest.mark.core]

ROWS = 30
AWKWARD = 'O"Neil \\ Zoë\n'
TRAFFIC = """python - <<'END'
from app import Wallet
from node import BlockingClient

wallets = BlockingClient.from_environment("cluster.toml", ask_timeout_s=60).entities(Wallet)
wallets["w2"].book("tip", 7)
wallets["w2"].promise_bonus()
END
tenure journal erase wallet/w3 --yes --config cluster.toml
"""


def test_rows_are_imported_exported_and_erased(server, tmp_path):
    with Members(tmp_path) as group:
        site = ImportSite(group, server, ROWS)
        site.sql(f"UPDATE old_wallets SET owner = '{AWKWARD}' WHERE id = 'w4'")
        site.deploy(APP, 1)
        import_twice(site)
        export(site)
        import_integer_ids_after_an_error(site)
        retire(site)


def import_twice(site):
    site.run("sed -i 's/^CALLS_MAX = [0-9]*/CALLS_MAX = 20/' import_wallets.py")
    assert site.follow("run-import").splitlines()[1:] == [
        "20 of 30 rows: 20 created, 0 existed",
        "30 of 30 rows: 30 created, 0 existed",
    ]
    assert "already marked as imported" in site.follow("run-import")
    site.sql(quoted(PAGE, "UPDATE old_wallets"))
    assert "30 of 30 rows" in site.follow("run-import")
    site.run(TRAFFIC)
    # An interruption leaves such a row.
    site.sql("UPDATE old_wallets SET imported = false WHERE id = 'w2'")
    assert "1 of 1 rows: 0 created, 1 existed" in site.follow("run-import")


def export(site):
    def is_current():
        quiet_s = time.monotonic() - written_at
        status = json.loads(site.run(f"{block(PAGE, 'export-status').strip()} --timeout-s 60"))
        return status["has_caught_up"] and status["lag_s"] < quiet_s and not status["error"]

    written_at = time.monotonic()
    block_until(is_current, "the table is current")
    site.follow("export-json")
    lines = (site.directory / "wallets.jsonl").read_text().splitlines(keepends=True)
    assert lines[0] == EXPORTED
    found = {each["id"]: each for each in map(json.loads, lines)}
    assert found.keys() == {f"w{number}" for number in range(1, ROWS + 1)} - {"w3"}
    assert found["w2"]["map"] == {"opening": 200, "tip": 7}
    assert found["w2"]["state"]["cents"] == 207
    assert found["w4"]["state"]["owner"] == AWKWARD


def import_integer_ids_after_an_error(site):
    site.sql(
        "TRUNCATE old_wallets; ALTER TABLE old_wallets ALTER id TYPE int USING 0;"
        "INSERT INTO old_wallets VALUES (-1, NULL, 100)"
    )
    assert "expected str" in site.run("! python import_wallets.py 2>&1")
    site.sql("UPDATE old_wallets SET owner = 'Ada'")
    assert "1 of 1 rows: 1 created" in site.follow("run-import")


def retire(site):
    site.deploy("def setup(system):\n    pass\n", 1)
    counted, erased = map(json.loads, site.follow("erase-type").splitlines())
    assert (counted["streams"], counted["with_work"]) == (30, 1)
    assert erased == counted | {"dry_run": False}
    assert not json.loads(site.run(block(PAGE, "erase-type").splitlines()[-1]))["streams"]
    wallets = "SELECT id FROM tenure.tenure_journal_streams WHERE entity_id LIKE 'w%'"
    for table in ("events", "reminders", "receipts"):
        assert not site.sql(
            f"SELECT 1 FROM tenure.tenure_journal_{table} WHERE stream IN ({wallets})"
        )
    assert "DELETE 1\n" in site.follow("drop-tables")
    assert not site.sql("TABLE tenure.tenure_projections_marks")
    again = "".join(block(PAGE, each) for each in ("drop-tables", "export-json"))
    assert quoted(PAGE, "has no reader") in site.run(f"set +e; exec 2>&1\n{again}true")
    assert (site.directory / "wallets.jsonl").read_text().startswith(EXPORTED)
