"""Run the manual's import as written: three members with the production settings, and fsync.

Each row becomes an entity with one map entry, without `table=`. An entity's first write leaves
nothing to clean up, so each is then written again at the import's concurrency, and the clean-up's
backlog is sampled each second. The replies to those writes must add up to the right sum.
"""

from __future__ import annotations

import argparse
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path
from typing import TYPE_CHECKING

from bench.harness import flags
from bench.harness.databases import open_store
from bench.harness.processes import Members
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric

if TYPE_CHECKING:
    from tests.docs.import_site import ImportSite

PAGE = Page("table-import.md", "Importing a table", " ".join((__doc__ or "").split()))
SETTLE_MAX_S = 120
METRICS = (
    Metric("import_s", "s", "the whole script"),
    Metric("rows_per_s", "1/s", ""),
    Metric("import_backlog", "", "the most entities that awaited the clean-up"),
    Metric("rewrite_s", "s", "a second write to each entity"),
    Metric("rewrite_backlog", "", "the most entities that awaited the clean-up"),
    Metric("cleaned_during_rewrite", "", "entities"),
    Metric("cleaned_after_s", "s", "from the last write; a member cleans up every 30 to 90 s"),
    Metric("left_over", "", "entities that still awaited the clean-up"),
    Metric("wrong_cents", "", "the error of the sum of all balances"),
)
_REWRITE = """psql -c "UPDATE old_wallets SET imported = false" -c "VACUUM ANALYZE old_wallets"
sed 's/adopt(row."owner".,/book("again",/' import_wallets.py > rewrite.py
"""


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--rows", type=int, default=100_000)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    from tests.docs import import_site, pages

    with (
        tempfile.TemporaryDirectory() as directory,
        open_store("postgresql", Path(directory)) as store,
        Members(Path(directory)) as group,
    ):
        assert store.server is not None
        site = import_site.ImportSite(group, store.server, arguments.rows)
        site.deploy(import_site.APP.replace(', table="wallets"', ""), 3)
        found = _write(site, pages.block(import_site.PAGE, "run-import"), arguments.rows)
    flaws = [name for name in ("left_over", "wrong_cents") if found[name]]
    rows = [metric.row([found[metric.name]], 1, flaws) for metric in METRICS]
    title = f"{arguments.rows:,} rows"
    report.draw(f"bench table-import: {title}", rows, with_p95=False)
    if arguments.results is not None:
        command = f"python -m bench table-import --rows {arguments.rows}"
        PAGE.write(arguments.results, title, command, rows)
    return report.publish(arguments.json, "table-import", {"rows": arguments.rows}, rows)


def _write(site: ImportSite, script: str, count: int) -> dict[str, float]:
    found: dict[str, float] = {}
    found["import_s"], found["import_backlog"] = _watch(site, script)
    found["rows_per_s"] = count / found["import_s"]
    print(f"imported {count:,} rows in {found['import_s']:.1f} s", flush=True)
    site.run(_REWRITE)
    found["rewrite_s"], found["rewrite_backlog"] = _watch(site, "python rewrite.py > sums")
    ended_at = time.monotonic()
    found["cleaned_during_rewrite"] = count - _backlog(site)
    # The script prints the sum of the replies as "created", and each wallet has doubled its cents.
    cents = int((site.directory / "sums").read_text().rpartition("rows: ")[2].split()[0])
    found["wrong_cents"] = abs(cents - 100 * count * (count + 1))
    print(f"waiting for the clean-up; so far {found}", flush=True)
    while _backlog(site) and time.monotonic() < ended_at + SETTLE_MAX_S:
        time.sleep(1)
    return found | {"cleaned_after_s": time.monotonic() - ended_at, "left_over": _backlog(site)}


def _watch(site: ImportSite, script: str) -> tuple[float, float]:
    """Return the duration of a script, and the largest backlog meanwhile."""
    began_at = time.monotonic()
    peak = 0
    with ThreadPoolExecutor(1) as pool:
        running = pool.submit(site.run, script)
        while not wait([running], timeout=1).done:
            peak = max(peak, _backlog(site))
        running.result()
    return time.monotonic() - began_at, peak


def _backlog(site: ImportSite) -> int:
    (count,) = site.sql(
        "SELECT count(*) FROM tenure.tenure_journal_marks WHERE is_pending AND stream NOT IN "
        "(SELECT id FROM tenure.tenure_journal_streams WHERE entity_id NOT LIKE 'w%')"
    )
    return int(count)
