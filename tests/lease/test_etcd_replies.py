"""Replies that a healthy etcd does not send, from a loopback server that stands in for a proxy."""

from __future__ import annotations

import asyncio
import email.utils
import time

import pytest
from aiohttp import web

from lease import LeaseUnavailableError
from lease.etcd import EtcdStore
from lease.etcd_client import text
from node.entity_stores.urls import entity_store_of
from node.errors import EntityStoreUnavailableError
from tests.lease import http_stores
from tests.lease.http_stores import record

HEADER = {"header": {"revision": "7"}}
GRANTED = {**HEADER, "ID": "1", "TTL": "3600"}


class Gateway:
    url = ""
    handle = None


@pytest.fixture
async def gateway():
    async def serve(request):
        return await found.handle(request)

    found = Gateway()
    runner = web.ServerRunner(web.Server(serve, handler_cancellation=True), shutdown_timeout=0.1)
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", 0).start()
    found.url = f"etcd://127.0.0.1:{runner.addresses[0][1]}"
    yield found
    await runner.cleanup()


def replying(status, body, **headers):
    async def handle(request):
        if request.path.endswith("grant"):
            return web.json_response(GRANTED)
        return web.Response(status=status, text=body, headers=headers)

    return handle


@pytest.mark.parametrize(
    ("status", "body"),
    [
        (200, ""),
        (200, "{}"),
        (200, "[]"),
        (200, '{"status": "ok"}'),
        (200, "<html>Sign in</html>"),
        (200, '{"header": {"revision": "7"}, "kvs": [{"key'),
        (200, '{"header": {"revision": "7"}, "count": "1"}'),
        (200, '{"header": {"revision": "7"}, "count": "1", "kvs": [7]}'),
        pytest.param(200, "[" * 100_000, id="deep"),
        (302, ""),
        (404, '{"code": 5, "message": "Not Found"}'),
    ],
)
async def test_an_unparsable_reply_is_unavailable(gateway, opened, status, body):
    gateway.handle = replying(status, body)
    store, entities = opened.store(gateway.url), entity_store_of(gateway.url)
    with pytest.raises(LeaseUnavailableError):
        await store.read("job")
    with pytest.raises(LeaseUnavailableError):
        await store.write(record("job", token=3), if_version="3")
    with pytest.raises(EntityStoreUnavailableError):
        await entities.load("cart", 0)
    await entities.close()


async def test_retry_after_is_reported(gateway, opened):
    store = opened.store(gateway.url)
    in_a_minute = email.utils.formatdate(time.time() + 60, usegmt=True)
    for status, body, value, low, high in [
        (429, '{"code": 8, "message": "etcdserver: too many requests"}', "7", 7, 7),
        (503, "overloaded", in_a_minute, 1, 60),
    ]:
        gateway.handle = replying(status, body, **{"Retry-After": value})
        with pytest.raises(LeaseUnavailableError) as failure:
            await store.read("job")
        assert low <= failure.value.retry_after_s <= high
    gateway.handle = replying(503, "overloaded", **{"Retry-After": "soon"})
    with pytest.raises(LeaseUnavailableError) as failure:
        await store.read("job")
    assert failure.value.retry_after_s is None


async def test_a_watch_whose_login_fails_is_unavailable(gateway, opened):
    async def hang_up(request):
        request.transport.abort()
        return web.Response()

    gateway.handle = hang_up
    store = opened.store(gateway.url.replace("//", "//app:secret@"))
    with pytest.raises(LeaseUnavailableError, match="watch"):
        await store.changed("job", "1")


async def test_the_old_revision_error_of_later_etcd_versions_causes_a_login(gateway, opened):
    tokens = iter(["first", "second"])

    async def handle(request):
        if request.path.endswith("authenticate"):
            return web.json_response({**HEADER, "token": next(tokens)})
        if request.headers["Authorization"] == "first":
            old = {"code": 3, "message": "etcdserver: revision of auth store is old"}
            return web.json_response(old, status=400)
        return web.json_response(HEADER)

    gateway.handle = handle
    assert await opened.store(gateway.url.replace("//", "//app:secret@")).read("job") is None


async def test_stalled_requests_leave_room_for_renewals(gateway, opened):
    stalled = []

    async def handle(request):
        body = await request.json()
        if "TTL" in body:
            return web.json_response(GRANTED)
        if "compare" in body and body["compare"][0]["key"] == text("tenure/leases/own"):
            return web.json_response({**HEADER, "succeeded": True})
        stalled.append(request)
        return await asyncio.Future()

    gateway.handle = handle
    store = EtcdStore([gateway.url.replace("etcd:", "http:")], request_timeout_s=60.0)
    try:
        # With a ttl of its own, the renewal also has to request a server lease.
        held = record("own", token=3, version="3", ttl_s=100.0)
        await http_stores.check_stalled_requests_leave_room_for_renewals(
            opened, store, held, lambda: len(stalled)
        )
    finally:
        await store.close()
