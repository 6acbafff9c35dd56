"""The problem of an absent singleton quotes the lease store's error, but no secret."""

import asyncio
import json
from urllib.parse import quote

import pytest

from node import Actor, ActorSystem
from node.cli import main
from node.management.server import reserve, start_management
from tests.support.servers.postgresql import PASSWORD
from tests.support.waiting import PATIENCE_S, block_until, until

pytestmark = [pytest.mark.postgresql, pytest.mark.core]

REFUSE = """
CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN RAISE 'PRIVATE [/x]'; END$$;
CREATE TRIGGER refuse BEFORE INSERT OR UPDATE ON tenure_leases
    FOR EACH ROW EXECUTE FUNCTION refuse();
"""


async def test_the_status_names_the_error_without_its_text_or_the_password(
    url, sql, capsys, monkeypatch
):
    monkeypatch.setattr("node.operations.reports.absences._allowed_s", lambda _rows: 1.0)
    printed = []

    def status(*flags):
        assert main(["status", f"--http={http.address}", f"--timeout-s={PATIENCE_S}", *flags]) == 0
        printed.append(capsys.readouterr().out)
        return printed[-1]

    def is_quoted():
        texts = [row["explain"] for row in json.loads(status("--json"))["problems"]]
        return any("RaiseError" in text.partition(" reports: ")[2] for text in texts)

    async with ActorSystem(port=0, store=url, cluster_name="tenure") as system:
        await until(lambda: system.ready()[0])
        http = await start_management(system, reserve("127.0.0.1", 0))
        await asyncio.to_thread(sql, REFUSE)
        try:
            system.cluster.singleton.start(type_name="poller", actor=Actor)
            await asyncio.to_thread(block_until, is_quoted, "the store's error", pause_min_s=0.3)
            assert "problem: the singleton poller has not run" in await asyncio.to_thread(status)
        finally:
            await asyncio.to_thread(sql, "DROP TRIGGER refuse ON tenure_leases")
            await http.close()
    for secret in ("PRIVATE", PASSWORD, quote(PASSWORD, safe="")):
        assert secret not in "".join(printed)
