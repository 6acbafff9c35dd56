"""The HTTP API: responses, limits and authorization."""

from __future__ import annotations

import asyncio
import contextlib
import json
import re
import socket
from collections.abc import AsyncIterator, Mapping
from pathlib import Path
from typing import Any, NamedTuple, cast

import pytest

from node.errors import AddressInUseError, SettingsError
from node.management import connections
from node.management.auth import is_loopback, read_token
from node.management.messages import Request
from node.management.metrics import exposition, metric_name
from node.management.routes import ROUTES, Routes
from node.management.server import reserve, start_management
from node.system.actor_system import ActorSystem
from tests.node.management.standin import LEASES, SHARDS, SINGLETONS, STATE, StandInSystem
from tests.support.waiting import PATIENCE_S

DOWN_BODY = b'{"address": "127.0.0.1:25521"}'


class Reply(NamedTuple):
    """A parsed HTTP response."""

    status: int
    headers: Mapping[str, str]
    body: str

    @property
    def value(self) -> Any:
        return json.loads(self.body)


class Api(NamedTuple):
    """A stand-in system behind a real server."""

    system: StandInSystem
    address: str

    async def connect(self, **options) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
        host, port = self.address.split(":")
        return await asyncio.open_connection(host, int(port), **options)

    async def ask(self, method: str, path: str, sent: bytes = b"", **headers: str) -> Reply:
        """Send one request on a new connection."""
        reader, writer = await self.connect()
        lines = [f"{method} {path} HTTP/1.1", f"Host: {self.address}", "Connection: close"]
        lines += [f"{name}: {value}" for name, value in headers.items()]
        if sent:
            lines.append(f"Content-Length: {len(sent)}")
        writer.write("\r\n".join([*lines, "", ""]).encode() + sent)
        data = await asyncio.wait_for(reader.read(), PATIENCE_S)
        writer.close()
        await writer.wait_closed()
        head, _, body = data.decode().partition("\r\n\r\n")
        status, *fields = head.split("\r\n")
        pairs = (field.split(": ", 1) for field in fields)
        return Reply(int(status.split()[1]), {name.lower(): value for name, value in pairs}, body)


@pytest.fixture
async def api() -> AsyncIterator[Api]:
    system = StandInSystem()
    management = await start_management(as_system(system), reserve("127.0.0.1", 0))
    yield Api(system, management.address)
    await management.close()


def as_system(system: StandInSystem) -> ActorSystem:
    return cast(ActorSystem, system)


def test_the_ipv6_wildcard_accepts_ipv4_too() -> None:
    with reserve("::", 0) as listener:
        for host in ("127.0.0.1", "::1"):
            socket.create_connection((host, listener.getsockname()[1]), 60).close()


async def test_member_is_live_while_not_ready(api: Api) -> None:
    """I-147."""
    reply = await api.ask("GET", "/health/live")
    assert (reply.status, reply.value) == (200, {"live": True})


async def test_ready_returns_503_with_a_reason_until_ready(api: Api) -> None:
    reply = await api.ask("GET", "/health/ready")
    assert (reply.status, reply.value["reason"]) == (503, "waiting for 127.0.0.1:25521")
    api.system.is_ready = (True, "")
    reply = await api.ask("GET", "/health/ready")
    assert (reply.status, reply.value["ready"]) == (200, True)


async def test_state_routes_return_the_system_state(api: Api) -> None:
    reply = await api.ask("GET", "/cluster")
    own = {"refused_login": "", "crash_guard": None, "self_fencing": False}
    assert (reply.status, reply.value) == (200, STATE | own)
    assert reply.headers["content-type"] == "application/json"
    assert (await api.ask("GET", "/singletons")).value == SINGLETONS
    assert (await api.ask("GET", "/leases")).value == LEASES


async def test_shards_can_be_listed_and_rebalanced(api: Api) -> None:
    assert (await api.ask("GET", "/shards")).value == SHARDS
    reply = await api.ask("POST", "/shards/rebalance", b'{"type": "cart"}')
    assert reply.status == 202
    assert reply.value == {"type": "cart", "asked": True, "explain": "2 at 127.0.0.1:25520"}
    assert api.system.cluster.sharding.calls == ["cart"]
    reply = await api.ask("POST", "/shards/rebalance", b'{"type": "boots"}')
    assert reply.status == 404
    assert "boots" in str(reply.value)
    assert (await api.ask("POST", "/shards/rebalance", b"{}")).status == 400


async def test_dashboard_files_are_served_read_only_under_a_strict_policy(api: Api) -> None:
    page = await api.ask("GET", "/")
    assert page.headers["content-type"] == "text/html; charset=utf-8"
    assert "unsafe" not in page.headers["content-security-policy"]
    links = set(re.findall(r'(?:src|href)="([^"#]+)"', page.body))
    assert links == {"dashboard/icon", "dashboard/script", "dashboard/style"}
    for path in ("", *links, "dashboard/elements", "dashboard/inspection"):
        reply = await api.ask("GET", f"/{path}")
        assert (reply.status, reply.headers["x-content-type-options"]) == (200, "nosniff")
        assert (await api.ask("POST", f"/{path}")).status == 405


async def test_metrics_are_prometheus_text(api: Api) -> None:
    reply = await api.ask("GET", "/metrics")
    assert reply.status == 200
    assert reply.headers["content-type"].startswith("text/plain; version=0.0.4")
    lines = reply.body.splitlines()
    for line in (
        "tenure_dead_letters_total 3.0",
        "tenure_frames_refused_bad_head_total 2.0",
        'tenure_members{status="joining"} 1.0',
        'tenure_members{status="up"} 1.0',
        "tenure_members_unreachable 1.0",
        "tenure_members_suspect 1.0",
        "tenure_members_unresponsive 1.0",
        "tenure_local_health_score 3.0",
        "tenure_converged 0.0",
        "tenure_ready 0.0",
        "tenure_downing_doomed 1.0",
        "tenure_contact_wanted 1.0",
        "tenure_contact_held 1.0",
        'tenure_singleton_running{singleton="counter"} 1.0',
        'tenure_singleton_failing{singleton="counter"} 0.0',
        'tenure_shards{type="cart"} 2.0',
        'tenure_entities{type="cart"} 7.0',
        'tenure_shard_messages_held{type="cart"} 1.0',
        'tenure_lease_held{lease="jobs"} 1.0',
        'tenure_lease_acquire_seconds_count{lease="jobs"} 2.0',
        "tenure_contact_remaining_seconds 2.0",
        'tenure_lease_remaining_seconds{lease="jobs"} 12.5',
        'tenure_lease_acquire_seconds_sum{lease="jobs"} 0.5',
    ):
        assert line in lines


def test_metrics_do_not_use_the_global_registry() -> None:
    from prometheus_client import REGISTRY

    before = set(REGISTRY._names_to_collectors)
    first = exposition(as_system(StandInSystem()))
    assert b"tenure_dead_letters_total" in first
    assert exposition(as_system(StandInSystem())).count(b"\n") == first.count(b"\n")
    assert set(REGISTRY._names_to_collectors) == before


@pytest.mark.parametrize(
    ("counter", "metric"),
    [
        ("dead_letters", "tenure_dead_letters"),
        ("frames refused: bad-head", "tenure_frames_refused_bad_head"),
        ("Data.Bytes", "tenure_data_bytes"),
    ],
)
def test_counter_names_become_valid_metric_names(counter: str, metric: str) -> None:
    assert metric_name(counter) == metric


async def test_unknown_paths_and_methods_return_json_errors(api: Api) -> None:
    reply = await api.ask("GET", "/nowhere")
    assert reply.status == 404
    assert "/cluster" in reply.value["do"]
    reply = await api.ask("POST", "/cluster")
    assert (reply.status, reply.value["do"]) == (405, "send GET")
    assert (await api.ask("GET", "/cluster/leave")).status == 405
    assert (await api.ask("HEAD", "/health/live")).status == 200
    assert api.system.leaves == 0


async def test_every_response_hides_versions_and_forbids_caching(api):
    for method, path in (("GET", "/cluster"), ("GET", "/nowhere"), ("POST", "/cluster/down")):
        headers = (await api.ask(method, path)).headers
        assert (headers["server"], headers["cache-control"]) == ("tenure", "no-store")
        assert headers["content-type"] == "application/json"


@pytest.mark.parametrize("path", [path for path, (method, _) in ROUTES.items() if method == "POST"])
async def test_every_post_route_is_authorized(api, path):
    assert (await api.ask("POST", path, Origin="http://example.org")).status == 403


async def test_missing_body_times_out(api, monkeypatch):
    monkeypatch.setattr("node.management.app.BODY_TIMEOUT_S", 0.01)
    host, port = api.address.split(":")
    reader, writer = await asyncio.open_connection(host, int(port))
    writer.write(b"POST /cluster/down HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\n")
    assert (await asyncio.wait_for(reader.readline(), PATIENCE_S)).split()[1] == b"408"
    writer.close()


async def test_leave_is_accepted_from_loopback(api: Api) -> None:
    reply = await api.ask("POST", "/cluster/leave")
    assert (reply.status, reply.value) == (202, {"leaving": True})
    assert api.system.leaves == 1


async def test_leave_from_a_web_page_is_refused(api: Api) -> None:
    """A page in a local browser connects from loopback, but sends an Origin header."""
    reply = await api.ask("POST", "/cluster/leave", Origin="http://example.org")
    assert reply.status == 403
    assert api.system.leaves == 0


@pytest.mark.parametrize(
    "header", ["Forwarded", "via", "X-Forwarded-For", "X-FORWARDED-PROTO", "X-Real-IP", "l5d-dst"]
)
async def test_leave_through_a_local_proxy_is_refused(api: Api, header: str) -> None:
    reply = await api.ask("POST", "/cluster/leave", **{header: "x"})
    assert (reply.status, api.system.leaves) == (403, 0)
    assert (await api.ask("GET", "/health/live", **{header: "x"})).status == 200


@pytest.mark.linux("binds a second loopback address")
async def test_leave_from_the_address_of_a_sidecar_is_refused(api: Api) -> None:
    reader, writer = await api.connect(local_addr=("127.0.0.6", 0))
    writer.write(b"POST /cluster/leave HTTP/1.0\r\n\r\n")
    assert (await reader.read()).split()[1] == b"403"
    writer.close()
    assert api.system.leaves == 0


async def ended(reader: asyncio.StreamReader) -> None:
    with contextlib.suppress(ConnectionError):
        await asyncio.wait_for(reader.read(), PATIENCE_S)


@pytest.mark.parametrize(
    "sent",
    [
        b"",
        b"GET /health/live HTTP/1.1\r\nHo",
        b"GET /health/live HTTP/1.1\r\nHost: x\r\n\r\n",
        b"POST /cluster/down HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\n{",
    ],
    ids=["silent", "in the headers", "kept alive", "in the body"],
)
async def test_idle_connections_displace_neither_a_probe_nor_an_operator(
    api: Api, monkeypatch, caplog, sent: bytes
) -> None:
    began, is_down = asyncio.Event(), asyncio.Event()

    async def down(address, timeout_s):
        began.set()
        await is_down.wait()

    monkeypatch.setattr(api.system.cluster, "down", down)
    monkeypatch.setattr(connections, "CONNECTIONS_MAX", 8)
    downing = asyncio.create_task(api.ask("POST", "/cluster/down", DOWN_BODY))
    await began.wait()
    idle = []
    for _ in range(40):
        idle.append(await api.connect())
        idle[-1][1].write(sent)
    endings = asyncio.as_completed([ended(reader) for reader, _ in idle])
    for _ in range(40 - 7):
        await next(endings)
    assert (await api.ask("GET", "/health/live")).status == 200
    is_down.set()
    assert (await downing).status == 200
    for _, writer in idle:
        writer.close()
    await asyncio.gather(*endings)
    assert [each.message for each in caplog.records if each.levelname == "ERROR"] == []


async def test_endless_headers_end_the_connection(api: Api, monkeypatch) -> None:
    monkeypatch.setattr(connections, "_LAST_RESPONSE_S", 0.0)
    reader, writer = await api.connect()
    writer.write(b"GET / HTTP/1.1\r\n" + (b"A: " + b"a" * 4000 + b"\r\n") * 20)
    await ended(reader)
    writer.close()


async def test_a_connection_serves_any_number_of_requests(api: Api) -> None:
    reader, writer = await api.connect()
    for _ in range(40):
        writer.write(b"GET /health/live HTTP/1.1\r\nHost: " + b"a" * 4000 + b"\r\n\r\n")
        await reader.readuntil(b'{"live":true}')
    writer.close()


async def test_remote_posts_are_refused_without_a_token_file() -> None:
    system = StandInSystem()
    routes = Routes(as_system(system), None)
    for remote in ("10.0.0.7", "::ffff:10.0.0.7", "2001:db8::1", ""):
        for path in ("/cluster/leave", "/cluster/down", "/singletons/move"):
            answer = await routes.answer(Request("POST", path, remote, {}, DOWN_BODY))
            assert answer.status == 403
    assert system.leaves == 0
    assert system.cluster.calls == []


async def test_token_authorizes_any_host_and_can_be_rotated(tmp_path: Path) -> None:
    token_file = tmp_path / "token"
    system = StandInSystem()
    routes = Routes(as_system(system), str(token_file))

    async def leave(authorization: str | None) -> int:
        headers = {} if authorization is None else {"Authorization": authorization}
        answer = await routes.answer(Request("POST", "/cluster/leave", "10.0.0.7", headers))
        return answer.status

    assert await leave("Bearer ") == 401, "a missing file authorizes no request"
    token_file.write_text("")
    assert await leave("Bearer ") == 401, "an empty file authorizes no request"
    token_file.write_text("first\n")
    assert await leave(None) == 401
    assert await leave("Bearer second") == 401
    assert await leave("Bearer first") == 202
    token_file.write_text("second\n")
    assert await leave("Bearer first") == 401
    assert await leave("Bearer second") == 202
    assert await leave("Bearer \udcff") == 401, "invalid UTF-8"
    await asyncio.sleep(0)
    assert system.leaves == 2


async def test_down_returns_200_or_202_for_the_member_itself(api: Api) -> None:
    reply = await api.ask("POST", "/cluster/down", DOWN_BODY)
    assert (reply.status, reply.value) == (200, {"address": "127.0.0.1:25521", "down": True})
    own = json.dumps({"address": "127.0.0.1:25520", "timeout_s": 1}).encode()
    reply = await api.ask("POST", "/cluster/down", own)
    assert (reply.status, reply.value) == (202, {"address": "127.0.0.1:25520", "ending": True})
    assert api.system.cluster.calls == [("127.0.0.1:25521", 30.0), ("127.0.0.1:25520", 1.0)]


@pytest.mark.parametrize(
    ("fault", "status"),
    [
        (LookupError("unknown member x:1"), 404),
        (TimeoutError("x:1 is not down after 1 s: waiting for the promise of y:2"), 504),
    ],
)
async def test_failed_down_returns_the_cluster_error(
    api: Api, fault: Exception, status: int
) -> None:
    api.system.cluster.fault = fault
    reply = await api.ask("POST", "/cluster/down", DOWN_BODY)
    assert (reply.status, reply.value["error"]) == (status, str(fault.args[0]))
    assert reply.value["do"]


async def test_move_waits_for_the_new_host(api: Api) -> None:
    body = json.dumps({"name": "jobs", "to": "127.0.0.1:25521", "timeout_s": 3}).encode()
    reply = await api.ask("POST", "/singletons/move", body)
    assert (reply.status, reply.value) == (200, {"name": "jobs", "host": "127.0.0.1:25521"})
    reply = await api.ask("POST", "/singletons/move", b'{"name": "jobs"}')
    assert (reply.status, reply.value) == (200, {"name": "jobs", "host": "127.0.0.1:25520"})
    assert api.system.cluster.moves == [("jobs", "127.0.0.1:25521", 3.0), ("jobs", None, 30.0)]
    for fault, status in ((LookupError("no such"), 404), (TimeoutError("not yet"), 504)):
        api.system.cluster.fault = fault
        reply = await api.ask("POST", "/singletons/move", body)
        assert (reply.status, reply.value["error"]) == (status, str(fault.args[0]))
    for wrong in (
        b"{}",
        b'{"name": 5}',
        b'{"name": "x", "to": 5}',
        b'{"name": "x", "address": "y"}',
    ):
        assert (await api.ask("POST", "/singletons/move", wrong)).status == 400


@pytest.mark.parametrize(
    ("body", "status", "text"),
    [
        (b"", 400, "not valid JSON"),
        (b"\xff", 400, "not valid JSON"),
        (b"[" * 4000, 400, "not valid JSON"),
        (b'"127.0.0.1:25521"', 400, "`address` must be a string"),
        (b"{}", 400, "`address` must be a string"),
        (b'{"address": 5}', 400, "`address` must be a string"),
        (b'{"address": "a:1", "timeout": 5}', 400, "unknown field 'timeout'"),
        (b'{"address": "a:1", "timeout_s": 0}', 400, "`timeout_s` must be a number"),
        (b'{"address": "a:1", "timeout_s": true}', 400, "`timeout_s` must be a number"),
        (b'{"address": "a:1", "timeout_s": NaN}', 400, "`timeout_s` must be a number"),
        (b'{"address": "a:1", "timeout_s": "5"}', 400, "`timeout_s` must be a number"),
        (b" " * 4097, 413, "longer than 4096 bytes"),
    ],
)
async def test_invalid_body_is_refused(api: Api, body: bytes, status: int, text: str) -> None:
    reply = await api.ask("POST", "/cluster/down", body)
    assert reply.status == status
    assert text in reply.value["error"]
    assert api.system.cluster.calls == []


async def test_oversized_body_is_refused_before_it_ends(api: Api) -> None:
    host, port = api.address.split(":")
    reader, writer = await asyncio.open_connection(host, int(port))
    head = f"POST /cluster/down HTTP/1.1\r\nHost: {api.address}\r\nContent-Length: 1000000000\r\n"
    writer.write(f"{head}\r\n".encode() + b"x" * 5000)
    line = await asyncio.wait_for(reader.readline(), PATIENCE_S)
    assert line.split()[1] == b"413"
    writer.close()


@pytest.mark.parametrize(
    ("content", "text"),
    [
        (None, "cannot be read (No such file or directory): pass a readable"),
        (b"", "holds no token: write one line of 1 to 4096 ASCII"),
        (b" \n", "holds no token"),
        (b"one\ntwo\n", "holds no token"),
        ("schlüssel".encode(), "holds no token"),
        (b"\xff", "cannot be read"),
        (b"x" * 4097, "holds no token"),
    ],
)
def test_invalid_token_file_is_named_in_the_error(
    tmp_path: Path, content: bytes | None, text: str
) -> None:
    file = tmp_path / "token"
    if content is not None:
        file.write_bytes(content)
    with pytest.raises(SettingsError) as error:
        read_token("http_token_file", str(file))
    assert f"http_token_file={str(file)!r} {text}" in str(error.value)


@pytest.mark.parametrize(
    ("address", "expected"),
    [
        ("127.0.0.1", True),
        ("127.0.0.6", False),
        ("::ffff:127.0.0.6", False),
        ("::1", True),
        ("::ffff:127.0.0.1", True),
        ("10.127.0.1", False),
        ("::ffff:10.0.0.1", False),
        ("", False),
    ],
)
def test_loopback_addresses_are_recognized(address: str, expected: bool) -> None:
    assert is_loopback(address) is expected


async def test_server_survives_bytes_that_are_not_http(api: Api) -> None:
    host, port = api.address.split(":")
    reader, writer = await asyncio.open_connection(host, int(port))
    writer.write(b"\xff\x00\x00\x00\x00\x00\x00\x00\x01\x7f" * 100 + b"\r\n\r\n")
    await asyncio.wait_for(reader.read(), PATIENCE_S)
    writer.close()
    assert (await api.ask("GET", "/health/live")).status == 200


def test_port_in_use_is_named_in_the_error() -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        with pytest.raises(AddressInUseError, match=rf"http=127\.0\.0\.1:{port}.*choose another"):
            reserve("127.0.0.1", port)


def test_unbindable_host_is_named_in_the_error() -> None:
    for host in ("no-such-host.invalid", "a..b"):
        with pytest.raises(SettingsError, match=r"cannot be bound.*use an address"):
            reserve(host, 8550)
