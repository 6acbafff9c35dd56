"""Connections that never complete the handshake are closed and delay no other peer."""

from __future__ import annotations

import asyncio
import contextlib
import re
import resource
import socket
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path
from types import TracebackType

import pytest
import zmq

from bench.harness.ports import free_ports
from bench.harness.processes import Member, Members
from node.network.transport.cluster_key import generate_file
from node.network.transport.lanes import Lane
from node.network.zeromq.half_open import STRANGERS_MAX, HandshakeTracker
from node.network.zeromq.limits import TransportLimits
from node.network.zeromq.tcp_connections import bytes_received, hang_up, identify
from tests.conftest import loop_name
from tests.node.network.zeromq.secure_stage import (
    KeyedStage,
    key_directory,
    lanes,
    trust_each_other,
)
from tests.node.network.zeromq.stage import HOST, on_both_loops
from tests.support.marks import slow_after_first
from tests.support.patience import PATIENT_TIMING
from tests.support.waiting import until

SILENT_COUNT = 2_000
GREETING = b"\xff" + bytes(8) + b"\x7f\x03\x01" + b"CURVE".ljust(20, b"\0") + bytes(32)


def unfinished_command(size: int, sent: int) -> bytes:
    """A greeting, and the first `sent` bytes of a handshake command."""
    return GREETING + b"\x06" + size.to_bytes(8, "big") + bytes(sent)


class Silence:
    """Silent connections to some ports. `renew` replaces the closed ones."""

    def __init__(self, ports: list[int], count: int, first: bytes = b"") -> None:
        self._first = first
        self._ports = ports
        self._count = count
        self._open: list[socket.socket] = []
        self.opened = 0

    def __enter__(self) -> Silence:
        self.renew()
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        for connection in self._open:
            connection.close()

    def renew(self) -> None:
        """Replace the closed connections."""
        living = [connection for connection in self._open if not _ended(connection)]
        for connection in {*self._open} - {*living}:
            connection.close()
        while len(living) < self._count:
            port = self._ports[self.opened % len(self._ports)]
            connection = socket.create_connection((HOST, port))
            connection.setblocking(False)
            _offer(connection, self._first)
            living.append(connection)
            self.opened += 1
        self._open = living

    def living(self) -> int:
        """Count the open connections."""
        return sum(not _ended(connection) for connection in self._open)


def _offer(connection: socket.socket, data: bytes) -> None:
    with contextlib.suppress(OSError):
        connection.send(data)


def _at_most_living(silence: Silence, count: int) -> bool:
    return silence.living() <= count


def _ended(connection: socket.socket) -> bool:
    try:
        # Skip the greeting and look for EOF.
        while connection.recv(4096):
            pass
    except BlockingIOError:
        return False
    except OSError:
        pass
    return True


@pytest.fixture
def many_descriptors() -> Iterator[None]:
    """Raise the descriptor limit as the command line does."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    wanted = 65_536 if hard == resource.RLIM_INFINITY else min(hard, 65_536)
    resource.setrlimit(resource.RLIMIT_NOFILE, (wanted, hard))
    yield
    resource.setrlimit(resource.RLIMIT_NOFILE, (soft, hard))


@pytest.mark.linux("reads TCP_INFO")
@pytest.mark.parametrize("keyed", slow_after_first([True, False]), ids=["keys", "no keys"])
@on_both_loops
async def test_half_open_connections_are_limited(tmp_path: Path, keyed: bool) -> None:
    """The oldest silent ones are closed immediately, and a real peer still connects."""
    at_most = 32
    bounds = TransportLimits(
        half_open_max=at_most, timing=replace(PATIENT_TIMING, handshake_s=30.0)
    )
    async with KeyedStage(tmp_path) as stage:
        (first, second), (port, other) = stage.directories("a", "b")
        a = await stage.node(first if keyed else None, port, 11, limits=bounds)
        b = await stage.node(second if keyed else None, other, 12)
        for lane, lane_port in lanes(a):
            with Silence([lane_port], 5 * at_most) as silence:
                await a.inbox.until_refused(4 * at_most, "half-open", lane)
                await until(partial(_at_most_living, silence, at_most))
                assert silence.living() == at_most
                if lane is Lane.CONTROL:
                    b.transport.send_control(a.id, b"let me in")
                    await a.inbox.until_control(1)
        assert {reason for _, reason in a.inbox.refused} == {"half-open"}


@pytest.mark.linux("reads TCP_INFO")
@on_both_loops
async def test_long_handshakes_are_closed_but_not_a_peer_that_sends_at_once(tmp_path: Path) -> None:
    bounds = TransportLimits(timing=replace(PATIENT_TIMING, handshake_s=600.0))
    async with KeyedStage(tmp_path) as stage:
        (first, second), (port, other) = stage.directories("a", "b")
        a = await stage.node(first, port, 11, limits=bounds)
        b = await stage.node(second, other, 12)
        for lane, lane_port in lanes(a):
            with Silence([lane_port], 20, unfinished_command(200_000, 5_000)) as flood:
                for _ in range(5):
                    b.transport.send_control(a.id, bytes(200_000))
                await a.inbox.until_refused(20, "handshake", lane)
                await until(partial(_at_most_living, flood, 0))
            # libzmq itself closes these, so it does not depend on the event loop.
            with socket.create_connection((HOST, lane_port), 30) as connection:
                connection.sendall(unfinished_command(300_000, 0))
                while connection.recv(4096):
                    pass
        await a.inbox.until_control(10)


@pytest.mark.linux("reads TCP_INFO")
async def test_long_request_is_not_a_long_handshake_before_libzmq_has_read_it() -> None:
    """The test plays libzmq's thread, which is late for the first of two connections."""
    refusals = []
    tracker = HandshakeTracker(
        asyncio.get_running_loop(),
        TransportLimits(timing=replace(PATIENT_TIMING, handshake_s=600.0)),
        lambda reason, detail: refusals.append(reason),
        has_keys=False,
    )
    with contextlib.ExitStack() as stack, socket.create_server((HOST, 0)) as listener:
        stack.callback(tracker.close)
        port, accepted = listener.getsockname()[1], []
        for request in (b"GET /" + bytes(10_000), unfinished_command(200_000, 10_000)):
            stack.enter_context(socket.create_connection((HOST, port))).sendall(request)
            accepted.append(stack.enter_context(listener.accept()[0]))
            tracker.on_event(zmq.EVENT_ACCEPTED, accepted[-1].fileno(), port)
        late, prompt = accepted
        prompt.recv(10_000, socket.MSG_WAITALL)
        await until(lambda: refusals)
        assert refusals == ["handshake"]
        tracker.on_event(zmq.EVENT_DISCONNECTED, late.fileno(), port)
        assert refusals == ["handshake", "foreign"]


@pytest.mark.linux("reads TCP_INFO")
@pytest.mark.usefixtures("many_descriptors")
@pytest.mark.parametrize("at_most", [32, 512])
@on_both_loops
async def test_handshakes_that_stall_late_are_limited_too(tmp_path: Path, at_most: int) -> None:
    bounds = TransportLimits(
        half_open_max=at_most, timing=replace(PATIENT_TIMING, handshake_s=600.0)
    )
    async with KeyedStage(tmp_path) as stage:
        (first, second), (port, other) = stage.directories("a", "b")
        a = await stage.node(first, port, 11, limits=bounds)
        b = await stage.node(second, other, 12)
        with Silence([port], 150, unfinished_command(2_000, 1_000)) as flood:
            await until(partial(_at_most_living, flood, min(at_most, STRANGERS_MAX)))
            b.transport.send_control(a.id, b"let me in")
            await a.inbox.until_control(1)


@on_both_loops
async def test_handshake_timeout_closes_silent_connections(tmp_path: Path) -> None:
    async with KeyedStage(tmp_path) as stage:
        (first,), (port,) = stage.directories("a")
        a = await stage.node(
            first, port, 11, limits=TransportLimits(timing=replace(PATIENT_TIMING, handshake_s=0.3))
        )
        with Silence([port], 20) as silence:
            greeted = socket.create_connection((HOST, port))
            with greeted:
                greeted.sendall(b"\xff\0\0\0\0\0\0\0\1\x7f\3")  # the beginning of ZMTP 3
                greeted.setblocking(False)
                await until(lambda: silence.living() == 0 and _ended(greeted))
        await a.inbox.until_refused(1, "handshake")


def _memory_bytes(member: Member) -> int:
    pages = int(Path(f"/proc/{member.process.pid}/statm").read_text().split()[1])
    return pages * resource.getpagesize()


@pytest.mark.linux("reads /proc")
@pytest.mark.slow
@pytest.mark.usefixtures("many_descriptors")
@pytest.mark.parametrize("keyed", [True, False], ids=["keys", "no keys"])
def test_2000_silent_connections_do_not_block_joins(tmp_path: Path, keyed: bool) -> None:
    """Members join and a singleton moves, and memory does not grow with the connections."""
    with Members(tmp_path, loop=loop_name()) as members:
        ports = free_ports(3)
        arguments: list[list[str]] = [[], [], []]
        if keyed:
            directories = [
                key_directory(tmp_path / name, port=port)
                for name, port in zip("abc", ports, strict=True)
            ]
            trust_each_other(directories)
            arguments = [["--keys", str(directory)] for directory in directories]

        def start(index: int) -> Member:
            return members.start(
                "abc"[index], port=ports[index], seeds=ports[:1], arguments=arguments[index]
            )

        a, b = start(0), start(1)
        members.wait_all_up([a, b])
        data_port = int(a.seen("bound")[0].detail.split()[1])
        before_bytes = _memory_bytes(a)
        with Silence([a.port, data_port], SILENT_COUNT) as silence:
            c = start(2)

            def all_up() -> bool:
                silence.renew()
                return len(c.up_members()) == len(a.up_members()) == 3

            members.wait("c joins among the silent ones", all_up)
            grown_bytes = _memory_bytes(a) - before_bytes
            assert silence.opened >= SILENT_COUNT
            assert a.running
            assert not a.seen("unreachable")
            assert not b.seen("unreachable")
        assert grown_bytes < 32 * 1024 * 1024, f"{grown_bytes / 1e6:.1f} MB for {silence.opened}"


def _peak_bytes(member: Member) -> int:
    status = Path(f"/proc/{member.process.pid}/status").read_text()
    return int(re.search(r"VmHWM:\s+(\d+)", status)[1]) * 1024


@pytest.mark.linux("reads /proc")
@pytest.mark.slow
@pytest.mark.usefixtures("many_descriptors")
def test_connections_without_a_key_cost_less_than_64_mb(tmp_path: Path) -> None:
    """They begin commands above the frame limit, below the handshake limit, and in between."""
    generate_file(tmp_path / "key")
    with Members(tmp_path, loop=loop_name()) as members:
        ports, arguments = free_ports(2), ["--cluster-key", str(tmp_path / "key")]
        a = members.start("a", port=ports[0], seeds=ports[:1], arguments=arguments)
        members.wait_all_up([a])
        both = [a.port, int(a.seen("bound")[0].detail.split()[1])]
        before_bytes = _peak_bytes(a)
        for size in (8 << 20, 2_000):
            with Silence(both, 1_000, unfinished_command(size, min(size - 1, 259_000))):
                pass
        # Only 100 are open at once, because a busy machine can pause the member's event loop.
        with Silence(both, 100, unfinished_command(260_000, 259_000)) as flood:
            b = members.start("b", port=ports[1], seeds=ports[:1], arguments=arguments)

            def has_joined() -> bool:
                flood.renew()
                return flood.opened > 1_000 and len(a.up_members()) == len(b.up_members()) == 2

            members.wait("b joins during the flood", has_joined)
        assert _peak_bytes(a) - before_bytes < 64_000_000


@pytest.mark.linux("reads TCP_INFO")
def test_reused_descriptor_is_not_shut_down() -> None:
    with socket.create_server((HOST, 0)) as listener:
        port = listener.getsockname()[1]
        with socket.create_connection((HOST, port)) as client:
            accepted, _ = listener.accept()
            client.sendall(b"x" * 777)
            tcp = identify(accepted.fileno(), port)
            assert tcp is not None
            assert tcp.peer == f"{HOST}:{client.getsockname()[1]}"
            accepted.recv(777, socket.MSG_WAITALL)
            assert bytes_received(tcp) == 777
            assert identify(accepted.fileno(), port + 1) is None
            assert identify(listener.fileno(), port) is None
            assert not hang_up(tcp._replace(peer=f"{HOST}:1"))
            assert hang_up(tcp)
            assert client.recv(1) == b""
            accepted.close()
    assert not hang_up(tcp)
    assert bytes_received(tcp) is None
    with Path(__file__).open() as file:
        assert identify(file.fileno(), port) is None
