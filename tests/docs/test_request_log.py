"""The request log and its script bring back what a restore has lost, and nothing else."""

import asyncio
import contextlib
import importlib
import json
import sys
from datetime import UTC, datetime
from pathlib import Path
from unittest import mock

import httpx
import pytest

from bench.harness.ports import free_port
from examples.restore import resend as script
from node import ActorSystem, DomainError, Entity, Run, Settings, command, job, query
from node.cli import main
from tests.docs.pages import block, type_check
from tests.docs.request_log import BACKUPS, PAGE, install_web, web_source
from tests.docs.terminal import attempt
from tests.support.patience import patient_members
from tests.support.waiting import until

__all__ = ["patient_members"]

pytestmark = pytest.mark.slow

BANK_IS_DOWN = Path("outage")
PURSE = "a b?é"
ROUTES = f"""
from {__name__} import Purse
def routes(cluster):
    exposed = [Purse.book, Purse.top_up, Purse.cents, Purse.collect]
    return router(cluster, Purse, expose=exposed, user=signed_in)
"""


class Purse(Entity[int], name="logged-purse", shard_count=1):
    @command
    def book(self, cents: int, note: str = "") -> int:
        if self.state + cents < 0:
            raise DomainError("not enough money")
        self.state += cents
        return self.state

    @command
    def top_up(self, cents: int, name: str = "collect") -> None:
        self.collect.start(name, cents)

    @query
    def cents(self) -> int:
        return self.state

    @job
    async def collect(self, run: Run, cents: int) -> None:
        if cents > 0:
            await run.step("charge", until, lambda: not BANK_IS_DOWN.exists())
        await run.step("book", self.context.entities(Purse)[PURSE].book, cents)


@pytest.fixture(autouse=True)
def _project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    install_web(ROUTES)
    monkeypatch.syspath_prepend(tmp_path)
    yield
    for name in ("web", "request_log"):
        sys.modules.pop(name, None)


@contextlib.asynccontextmanager
async def member(file, monkeypatch):
    port = free_port()
    monkeypatch.setenv("TENURE_SEEDS", f"127.0.0.1:{port}")
    settings = Settings(port=port, found=True, state_dir=f"{file}.state", journal=f"sqlite:{file}")
    async with ActorSystem(settings) as system:
        system.host(Purse)
        await until(lambda: system.ready()[0], "the member is ready")
        yield system.entities(Purse)[PURSE]


def new_web():
    """Each process of the page has its own client."""
    sys.modules.pop("web", None)
    return importlib.import_module("web")


@contextlib.asynccontextmanager
async def session():
    web = new_web()
    options = {"base_url": "http://app/logged-purse/a%20b%3Fé", "cookies": {"session": "secret"}}
    http = httpx.AsyncClient(transport=httpx.ASGITransport(web.app), **options)
    async with web.client, http:
        assert (await http.get("cents")).status_code == 200
        yield http


@contextlib.asynccontextmanager
async def browser():
    async def post(method, cents, key, more=""):
        headers = {"Content-Type": "application/json", "Idempotency-Key": key}
        body = f'{{ "cents":{cents}{more} }}'
        return (await http.post(method, content=body, headers=headers)).status_code

    async with session() as http:
        yield post


def logged():
    return Path("requests.jsonl").read_text().splitlines()


async def resend(lines, since, tries=script.TRIES):
    with mock.patch.object(script, "TRIES", tries):
        await script.resend(new_web(), lines, since)


@pytest.mark.core
async def test_each_accepted_request_takes_effect_once(monkeypatch, capsys):
    since = datetime.now(UTC)
    async with member("journal.db", monkeypatch) as purse, browser() as post:
        assert await post("book", 5, "") == 400
        assert await post("book", -300, "refused") == 409
        assert await post("book", 1000, "saved", ', "note": "é"') == 200
        backup = ["journal", "backup", "backup.db", "--journal=sqlite:journal.db"]
        assert await asyncio.to_thread(main, backup) == 0
        assert await post("top_up", 500, "lost") == 200
        await purse.collect.result("collect")
        assert await post("book", -1400, "after the job") == 200
    lines = logged()
    await asyncio.to_thread(BANK_IS_DOWN.touch)
    async with member("backup.db", monkeypatch) as purse:
        assert await purse.cents() == 1000
        sending = asyncio.create_task(resend(lines, since))
        await until(lambda: "status 409" in capsys.readouterr().err, "a refusal before the job")
        await asyncio.to_thread(BANK_IS_DOWN.unlink)
        await sending
        assert await purse.cents() == 100
        await resend(lines, since)
        assert await purse.cents() == 100
    assert capsys.readouterr().out == ""
    assert logged() == lines


@pytest.mark.core
async def test_the_script_reports_each_outcome_that_it_cannot_repeat(monkeypatch, capsys):
    async with member("journal.db", monkeypatch), browser() as post:
        for key, cents in {"old": 70, "unknown": 30, "other": 5, "stop": -50, "last": 1}.items():
            assert await post("book", cents, key) == 200
    entries = [json.loads(line) for line in logged()]
    entries[1]["status"] = 504
    since = datetime.fromisoformat(entries[1]["at"])
    async with member("empty.db", monkeypatch) as purse:
        with pytest.raises(RuntimeError, match=r"stopped at .*'stop'"):
            await resend(map(json.dumps, entries), since, tries=2)
        assert await purse.cents() == 5
    reports = [line.partition(":")[0] for line in capsys.readouterr().out.splitlines()]
    assert reports == ["unknown outcome, not sent", "different reply 5"]


@pytest.mark.core
async def test_a_job_ends_before_the_requests_that_followed_its_result(
    monkeypatch, capsys, expect_warning
):
    async def result_status(name):
        for _ in range(10):
            if (status := (await http.get(f"collect?key={name}")).status_code) != 202:
                break
        return status

    expect_warning("a job was refused")
    since = datetime.now(UTC)
    async with member("journal.db", monkeypatch), session() as http:
        assert await result_status("funding") == 409  # This wait precedes its job.
        for name, cents, status in ("early", -1, 409), ("funding", 500, 200), ("paying", -400, 200):
            body = {"cents": cents, "name": name}
            await http.post("top_up", json=body, headers={"Idempotency-Key": name})
            assert await result_status(name) == status
    await asyncio.to_thread(BANK_IS_DOWN.touch)
    async with member("empty.db", monkeypatch) as purse:
        sending = asyncio.create_task(resend(logged(), since))
        await asyncio.wait([sending], timeout=1)  # A script without waits overtakes the funding.
        await asyncio.to_thread(BANK_IS_DOWN.unlink)
        await sending
        await purse.collect.result("paying")
        await resend(logged(), since)
        assert await purse.cents() == 100
    assert capsys.readouterr().out == ""


@pytest.mark.core
async def test_the_script_stops_if_a_refused_job_now_succeeds(monkeypatch, expect_warning):
    expect_warning("a job was refused")
    since = datetime.now(UTC)
    async with member("journal.db", monkeypatch) as purse, session() as http:
        await http.post("top_up", json={"cents": -1}, headers={"Idempotency-Key": "refused"})
        with pytest.raises(DomainError):
            await purse.collect.result("collect")
        assert (await http.get("collect?key=collect")).status_code == 409
    async with member("funded.db", monkeypatch) as purse:
        await purse.book(1)
        with pytest.raises(RuntimeError, match=r"stopped at .*'wait': True"):
            await resend(logged(), since, tries=1)


@pytest.mark.core
def test_the_logs_are_merged_in_order_and_an_edited_list_is_kept(tmp_path):
    def sent():
        return attempt(block(BACKUPS, "resend"), tmp_path, SINCE="").split()

    Path("resend.py").write_text("import sys; print(sys.stdin.read())")
    Path("lost.jsonl").write_text("edited")
    assert "edited" not in sent()
    Path("requests-a.jsonl").write_text("1\n3\n")
    Path("requests-b.jsonl").write_text("2\n")
    assert sent() == sent() == ["1", "2", "3"]
    assert Path("lost.jsonl.~1~").read_text() == "edited"


def test_the_examples_are_typed(tmp_path):
    Path("carts.py").write_text(block(PAGE, "carts"))
    type_check(tmp_path, web_source(), block("docs/postgresql.md", "alembic"))
