"""The shops' vouchers, which are the type `wallet` of `examples/wallets.py`."""

import json
import time
from pathlib import Path

from tests.docs.import_site import APP, PAGE, SCRIPT
from tests.docs.pages import block
from tests.postgresql.first_year.books import SHOPS, poll
from tests.support.waiting import PATIENCE_S

COUNT = 30


def install():
    """The year has its own `app.py`, so the example's becomes `vouchers_app.py`."""
    Path("vouchers_app.py").write_text(APP)
    script = SCRIPT.replace("from app import", "from vouchers_app import")
    Path("import_wallets.py").write_text(script)


class Vouchers:
    def __init__(self, year):
        self._year = year
        self._owners = {f"w{number}": SHOPS[number % len(SHOPS)] for number in range(COUNT)}
        self._bookings = {}

    def import_rows(self):
        rows = [(*each, 100 + number) for number, each in enumerate(self._owners.items())]
        self._year.sql(f"""SET ROLE app;
            CREATE TABLE old_wallets (id text PRIMARY KEY, owner text, cents bigint);
            INSERT INTO old_wallets VALUES {", ".join(map(repr, rows))}""")
        assert f"{COUNT} created" in self._follow("run-import")
        self._bookings = {name: {"opening": cents} for name, _, cents in rows}
        self._ask("w1 promise_bonus")
        self._ask("""w1 book '{"booking": "purchase", "cents": -30}'""")
        self._bookings["w1"]["purchase"] = -30

    def import_again(self):
        self._year.sql("UPDATE old_wallets SET imported = false")  # as after an interruption
        assert f"0 created, {COUNT} existed" in self._follow("run-import")

    def audit(self):
        """Compare an export with the bookings, from the import until the type is retired."""
        if not self._bookings:
            return
        found = self.export("wallets")
        assert found.keys() == self._bookings.keys()
        for name, bookings in self._bookings.items():
            state = {"owner": self._owners[name], "cents": sum(bookings.values())}
            assert found[name] == {"state": state, "map": bookings, "error": None}

    def export(self, table):
        def is_current():
            quiet_s = time.monotonic() - began_at
            status = json.loads(self._year.run(f"{ask} --timeout-s {PATIENCE_S}"))
            return status["has_caught_up"] and status["lag_s"] < quiet_s and not status["error"]

        began_at = time.monotonic()
        ask = block(PAGE, "export-status").replace("wallets", table)
        poll(is_current, "the table is current")
        self._follow("export-json", table)
        lines = Path(f"{table}.jsonl").read_text().splitlines()
        return {each.pop("id"): each for each in map(json.loads, lines)}

    def end_the_work(self):
        assert "wallet/w1" in self._follow("job-gone")
        self._follow("retire-job")
        assert "wallet/w" not in self._follow("job-gone") + self._follow("outboxes")
        erase = block(PAGE, "erase-type").splitlines()[-1]
        assert "is still hosted by" in self._year.output_of(f"! {erase} 2>&1")

    def erase(self):
        self._follow("erase-type")
        self._follow("drop-tables")
        self._bookings = {}

    def _ask(self, call):
        self._year.run(f"tenure ask wallet/{call} --timeout-s {PATIENCE_S}")

    def _follow(self, marker, table="wallets"):
        script = block(PAGE, marker).replace("wallets", table)
        return self._year.output_of(f"{self._year.login()}export PGDATABASE=app\n{script}")
