"""The FastAPI shop under uvicorn with three workers, while a member is killed."""

from __future__ import annotations

import os
import signal
import sqlite3
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress

import httpx
import pytest

from bench.harness.ports import free_port
from examples.shop.actors import PRICES

LONG_S = 120.0
CUSTOMERS = ("alice", "bob", "carol", "dave")


def is_ready(http):
    """A worker logs its startup before it listens."""
    with suppress(httpx.ConnectError):
        return http.get("/ready").is_success


def is_paid(http, order):
    return isinstance(http.get(f"/payment/{order}/number").json(), int)


def post(http, path, key, body=None):
    """Repeat a request only if the shop asks for that, which a very slow machine can cause."""
    for _ in range(3):
        response = http.post(path, json=body or {}, headers={"Idempotency-Key": key})
        if response.status_code not in (503, 504):
            break
    return response


def buy(http, customer, orders, stop):
    """Order two teas and a cup until `stop` is set, and send each checkout twice."""
    for number in range(1, 2000):
        for item, count in (("tea", 2), ("cup", 1)):
            body = {"item": item, "count": count}
            added = post(http, f"/cart/{customer}/add_item", f"{item}-{number}", body)
        cents = 2 * PRICES["tea"] + PRICES["cup"]
        assert added.json() == {"items": {"tea": 2, "cup": 1}, "cents": cents}
        for _ in range(2):
            order = post(http, f"/cart/{customer}/check_out", f"order-{number}").json()
            assert order == {"order_id": f"{customer}:{number}", "cents": cents}
        orders.append(order["order_id"])
        if stop.wait(0.1):
            return


@pytest.mark.linux("the kernel must prove a crash")
@pytest.mark.slow
def test_every_order_is_charged_once_although_a_member_is_killed(members, tmp_path, monkeypatch):
    monkeypatch.setenv("GATEWAY_DB", str(tmp_path / "gateway.db"))
    flags = ["--lease", f"sqlite://{tmp_path}/leases.db", "--lease-ttl-s", "5"]
    flags += ["--journal", f"sqlite://{tmp_path}/journal.db", "--protection", "downing"]
    started = members.start_three(app="examples.shop.actors:setup", arguments=flags)
    port = free_port()
    uvicorn = members.spawn(
        "uvicorn",
        [sys.executable, "-m", "uvicorn", "examples.shop.web:app", "--workers=3", f"--port={port}"],
        TENURE_SEEDS=",".join(each.address for each in started),
        UVICORN_TIMEOUT_WORKER_HEALTHCHECK="120",
    )
    members.poll_s, orders, stop = 0.1, [], threading.Event()
    http = httpx.Client(
        base_url=f"http://127.0.0.1:{port}",
        timeout=LONG_S,
        trust_env=False,
        limits=httpx.Limits(max_keepalive_connections=0),  # spreads requests over the workers
    )
    pool = ThreadPoolExecutor(len(CUSTOMERS))
    try:
        members.wait("3 workers", lambda: uvicorn.log().count("startup complete") == 3, LONG_S)
        members.wait_all_up(started)
        members.wait("the shop is ready", lambda: is_ready(http), LONG_S)
        assert post(http, "/cart/eve/add_item", "1", {"item": "gold"}).status_code == 409
        assert post(http, "/cart/eve/check_out", "2").status_code == 409
        assert post(http, "/cart/eve/add_item", "3", {"item": "book"}).status_code == 200
        assert post(http, "/cart/eve/add_item", "3", {"item": "tea"}).status_code == 422

        buyers = [pool.submit(buy, http, name, orders, stop) for name in CUSTOMERS]

        def wait_for_orders():
            goal = len(orders) + 12
            members.wait(
                "orders", lambda: len(orders) >= goal or any(b.done() for b in buyers), 200
            )

        wait_for_orders()
        started[0].signal(signal.SIGKILL)  # the oldest, which also has the coordinators
        wait_for_orders()
        stop.set()
        for buyer in buyers:
            buyer.result()
        for order in orders:
            members.wait(order, lambda o=order: is_paid(http, o), 200)
        assert http.get("/cart/eve/contents").json() == {
            "items": {"book": 1},
            "cents": PRICES["book"],
        }
        uvicorn.signal(signal.SIGTERM)
        members.wait_end(uvicorn, LONG_S)
    finally:
        stop.set()
        with suppress(ProcessLookupError):
            os.killpg(uvicorn.process.pid, signal.SIGKILL)  # its workers too
        pool.shutdown()
        http.close()

    with closing(sqlite3.connect(tmp_path / "gateway.db")) as gateway:
        assert sorted(key for (key,) in gateway.execute("SELECT key FROM payments")) == sorted(
            orders
        )
    log = uvicorn.log()
    assert (log.count("startup complete"), log.count("shutdown complete")) == (3, 3)
    assert "Traceback" not in log
