"""The examples of docs/client.md run, and docs/fastapi.md works from an empty directory."""

from __future__ import annotations

import asyncio
import dataclasses
import hmac
import re
import subprocess
import sys

import httpx
import pytest

from bench.harness.ports import ports_in_a_row
from bench.harness.processes import ROOT, clean_environment
from node import ActorSystem
from node.client.settings import ClientSettings
from node.web.problems import response_to
from tests.docs.pages import block, load, markers, section, type_check
from tests.docs.terminal import ACCEPT_SIGTERM, paste

CLIENT, TUTORIAL = "docs/client.md", "docs/fastapi.md"
FILES = {"carts.py": "carts", "web.py": "web"}
ADDITIONS = ("status", "reviews", "tenants", "own-key", "webhook")


def test_every_block_and_setting_is_covered():
    """`test_embedding_page.py` runs the later blocks, and `test_request_log.py` the log."""
    assert markers(CLIENT, "python")[:2] == ["async", "blocking"]
    assert markers(TUTORIAL, "python") == ["carts", "web", *ADDITIONS, "test", "log"]
    assert markers(TUTORIAL, "sh") == ["run"]
    items = "".join(re.findall(r"(?m)^- .+", section(CLIENT, "Reference")))
    listed = re.findall(r"`([a-z_]+)`", items.replace("`open`", ""))
    assert sorted(listed) == sorted(each.name for each in dataclasses.fields(ClientSettings))


def test_the_error_has_its_declared_status():
    assert response_to(load(TUTORIAL, "status").NoSuchItemError("tea")).status_code == 404


@pytest.fixture(scope="module")
def app():
    return load("docs/getting-started.md", "app")


@pytest.fixture
async def seed(app, monkeypatch):
    monkeypatch.setitem(sys.modules, "app", app)
    async with ActorSystem(port=0, found=True, journal="memory:") as system:
        system.host(app.Counter)
        yield system.cluster.self_id.address


async def test_the_client_counts_its_visits(seed):
    example = {}
    exec(block(CLIENT, "async").replace("127.0.0.1:25520", seed), example)
    assert [await example["main"]() for _ in range(2)] == [1, 2]


async def test_the_blocking_client_counts_its_visits(seed):
    example = {}
    exec(block(CLIENT, "blocking").replace("127.0.0.1:25520", seed), example)
    try:
        await asyncio.to_thread(example["client"].open)
        assert await asyncio.to_thread(example["visit"], "home") == 1
        assert await asyncio.to_thread(example["visit"], "home") == 2
    finally:
        await asyncio.to_thread(example["client"].close)


@pytest.mark.slow
def test_the_tutorial_prints_what_it_shows(tmp_path):
    """Only the ports differ from the page."""
    for name, marker in FILES.items():
        (tmp_path / name).write_text(block(TUTORIAL, marker))
    first, *_, web = map(str, ports_in_a_row(7))
    ports = {"25520": first, "8000": web}
    script = re.sub("|".join(ports), lambda port: ports[port[0]], block(TUTORIAL, "run"))
    assert paste(ACCEPT_SIGTERM + script, tmp_path) == block(TUTORIAL, "run-output")


@pytest.mark.slow
def test_the_routes_are_tested_without_a_cluster(tmp_path):
    for name, marker in (FILES | {"test_web.py": "test"}).items():
        (tmp_path / name).write_text(block(TUTORIAL, marker))
    environment = clean_environment() | {"PYTHONPATH": str(ROOT), "TENURE_SEEDS": "127.0.0.1:1"}
    command = [sys.executable, "-m", "pytest"]
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, timeout=250)
    assert b"1 passed" in done.stdout, done.stdout.decode()


async def test_tenants_stay_apart_and_a_signed_webhook_counts_once(monkeypatch):
    carts = load(TUTORIAL, "carts")
    monkeypatch.setitem(sys.modules, "carts", carts)
    monkeypatch.setenv("GIFT_SECRET", "s")
    event = b'{"id": 1, "user": "acme:7", "item": "tea"}'
    signature = hmac.new(b"s", event, "sha256").hexdigest()
    async with ActorSystem(port=0, found=True, journal="memory:") as system:
        system.host(carts.Cart)
        monkeypatch.setattr("node.Client.from_environment", lambda *_, **__: system)
        transport = httpx.ASGITransport(load(TUTORIAL, "web", "tenants", "webhook").app)
        async with httpx.AsyncClient(transport=transport, base_url="http://app") as http:
            for given, status in [("forged", 403), (signature, 200), (signature, 200)]:
                response = await http.post("/gifts", content=event, headers={"x-signature": given})
                assert response.status_code == status
            assert (await http.get("/teams/cart/acme:7/items")).status_code == 403
            http.cookies["session"] = "secret"
            assert (await http.get("/teams/cart/acme:7/items")).json() == ["tea"]
            for path in ("/teams/cart/acme2:7/items", "/cart/bob/items"):
                assert (await http.get(path)).status_code == 403


@pytest.mark.slow
def test_the_programs_are_well_typed(tmp_path):
    (tmp_path / "carts.py").write_text(block(TUTORIAL, "carts"))
    (tmp_path / "app.py").write_text(block("docs/getting-started.md", "app"))
    web = "".join(block(TUTORIAL, each) for each in ("web", *ADDITIONS))
    type_check(tmp_path, web, block(CLIENT, "async"), block(CLIENT, "blocking"))


async def test_a_browser_can_try_the_routes_with_what_the_docs_page_offers(monkeypatch):
    carts = load(TUTORIAL, "carts")
    monkeypatch.setitem(sys.modules, "carts", carts)
    async with ActorSystem(port=0, found=True, journal="memory:") as system:
        system.host(carts.Cart)
        monkeypatch.setattr("node.Client.from_environment", lambda *_, **__: system)
        app = load(TUTORIAL, "web").app
        paths = app.openapi()["paths"]
        items = paths["/cart/{id}/items"]["get"]
        assert "cookie" not in {each["in"] for each in items["parameters"]}
        body = paths["/login"]["post"]["requestBody"]["content"]["application/json"]["schema"]
        transport = httpx.ASGITransport(app)
        async with httpx.AsyncClient(transport=transport, base_url="http://app") as http:
            assert (await http.get("/cart/alice/items")).status_code == 403
            assert "guard" in items["responses"]["403"]["description"]
            await http.post("/login", json=body["examples"][0])
            assert (await http.get("/cart/alice/items")).json() == []


async def test_no_user_can_take_the_name_or_the_key_of_another(monkeypatch, expect_warning):
    expect_warning("already used for a different message")
    monkeypatch.setitem(sys.modules, "carts", load(TUTORIAL, "carts"))
    async with ActorSystem(port=0, found=True, journal="memory:") as system:
        monkeypatch.setattr("node.Client.from_environment", lambda *_, **__: system)
        web = load(TUTORIAL, "web", "reviews", "own-key")
        web.SESSIONS["other"] = "bob"
        system.host(web.Product)
        system.host(web.Fund)
        transport = httpx.ASGITransport(web.app)
        async with httpx.AsyncClient(transport=transport, base_url="http://app") as http:
            assert (await http.post("/product/tea/rate", json={"stars": 5})).status_code == 403
            http.cookies["session"] = "secret"
            forged = await http.post("/product/tea/rate", json={"stars": 1, "author": "bob"})
            assert forged.status_code == 422
            assert (await http.post("/product/tea/rate", json={"stars": 5})).json() == {"alice": 5}
            http.headers["x-pledge"] = "1"
            for session, total in ("secret", 5), ("other", 10), ("secret", 5):
                http.cookies["session"] = session
                assert (await http.post("/fund/roof/pledge", json={"cents": 5})).json() == total
            assert (await http.post("/fund/roof/pledge", json={"cents": 6})).status_code == 422
