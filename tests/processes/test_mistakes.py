"""Operator mistakes get a helpful error and an exit code. Stray connections are harmless."""

from __future__ import annotations

import signal
import socket
from collections.abc import Sequence
from pathlib import Path

import pytest

from bench.harness import processes
from bench.harness.ports import free_port, free_ports
from bench.harness.processes import COUNTER_APP, Member, Members, clean_environment

pytestmark = pytest.mark.slow


def ends_with(
    members: Members,
    code: int,
    *texts: str,
    seeds: Sequence[int | str] = (),
    app: str = COUNTER_APP,
    arguments: Sequence[str] = (),
) -> Member:
    """Start a member and check that it exits with `code` and logs all `texts`."""
    port = free_port()
    member = members.start("x", port=port, seeds=seeds, app=app, arguments=arguments)
    assert members.wait_end(member) == code, member.log()
    for text in texts:
        assert text in member.log()
    assert "Traceback" not in member.log()
    return member


def test_control_port_in_use_exits_with_5(members: Members) -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        member = members.start("x", port=port)
        assert members.wait_end(member) == 5, member.log()
        assert f"127.0.0.1:{port}: another process listens there" in member.log()
        assert "choose another port" in member.log()
        assert "Traceback" not in member.log()


def test_data_port_in_use_exits_with_5_and_frees_the_control_port(members: Members) -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = str(taken.getsockname()[1])
        member = ends_with(members, 5, f":{port}: another process", arguments=["--data-port", port])
    with socket.create_server(("127.0.0.1", member.port)):
        pass


def test_http_port_in_use_exits_with_5_before_joining(members: Members) -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        address = f"127.0.0.1:{taken.getsockname()[1]}"
        member = ends_with(members, 5, f"http={address}", arguments=["--http", address])
        assert member.seen("member_up") == []


def test_unresolvable_seed_is_retried_and_reported(members: Members) -> None:
    member = members.start("x", port=free_port(), seeds=["no-such-host.invalid:25520"])
    (looking, *_) = members.wait("an explanation", lambda: member.seen("looking"))
    assert "no-such-host.invalid" in looking.detail
    assert "--seed" in looking.detail
    members.end(member, signal.SIGTERM)
    assert members.wait_end(member) == 0, member.log()
    assert not member.seen("founded")


def test_one_seed_that_resolves_is_enough(members: Members) -> None:
    ports = free_ports(2)
    first = members.start("a", port=ports[0])
    members.wait_all_up([first])
    seeds: list[int | str] = ["no-such-host.invalid:25520", ports[0]]
    second = members.start("b", port=ports[1], seeds=seeds)
    members.wait_all_up([first, second])


@pytest.mark.parametrize(
    ("app", "text"),
    [
        ("no_such_app:setup", "there is no module 'no_such_app'"),
        ("tests.processes.apps:no_setup", "has no function 'no_setup'"),
        ("tests.processes.apps:broken", "raised in its setup: ValueError: no database"),
        ("tests.processes.apps:given_up", "raised in its setup: CancelledError, "),
        ("tests.processes.apps:no_exception", "raised in its setup: NoExceptionError: no such"),
    ],
)
def test_failing_application_exits_with_6_before_joining(
    members: Members, app: str, text: str
) -> None:
    member = ends_with(members, 6, text, app=app)
    assert member.seen("member_up") == []
    with socket.create_server(("127.0.0.1", member.port)):
        pass


@pytest.mark.parametrize(
    ("host", "text"),
    [
        ("192.0.2.1", "--insecure"),  # any reachable peer could join
        ("0.0.0.0", "use the address"),  # I-84
    ],
)
def test_non_loopback_host_without_keys_exits_with_2(
    members: Members, host: str, text: str
) -> None:
    state = [] if host == "0.0.0.0" else ["--state-dir", str(members.directory)]
    ends_with(members, 2, host, text, arguments=["--host", host, *state])


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT])
@pytest.mark.parametrize("where", ["slow_import:setup", "apps:slow_setup"])
def test_signal_during_application_startup_exits_cleanly(
    members: Members, number: signal.Signals, where: str
) -> None:
    member = start_blocked(members, where)
    members.end(member, number)
    assert members.wait_end(member) == 0, member.log()
    assert f"stopped before joining signal={number.name}" in member.log()
    assert "Traceback" not in member.log()
    assert member.seen("member_up") == []


@pytest.mark.parametrize("where", ["stubborn_import:setup", "apps:stubborn_setup"])
def test_second_signal_exits_even_if_the_application_catches_the_first(
    members: Members, where: str
) -> None:
    """The exit code is 128 plus the signal number."""
    member = start_blocked(members, where)
    members.end(member, signal.SIGINT)
    members.wait("the first signal is caught", lambda: (members.directory / "caught").exists())
    members.end(member, signal.SIGTERM)
    assert members.wait_end(member) == 128 + signal.SIGTERM


def start_blocked(members: Members, app: str) -> Member:
    """Start a member and wait until its application blocks."""
    member = members.start("x", port=free_port(), app=f"tests.processes.{app}")
    members.wait("the application blocks", lambda: (members.directory / "entered").exists())
    return member


@pytest.mark.parametrize("seed", ["a..b:25520", f"{'x' * 70}:25520", "[::1:5", "a:b"])
def test_malformed_seed_exits_with_2_before_binding(members: Members, seed: str) -> None:
    member = ends_with(members, 2, f"seed={seed!r} is not a valid HOST:PORT", seeds=[seed])
    assert "bound" not in member.log()


def test_unusable_state_dir_or_token_file_exits_with_2_at_startup(
    members: Members, tmp_path: Path
) -> None:
    (tmp_path / "file").write_text("")
    state_dir, none = str(tmp_path / "file" / "x"), str(tmp_path / "none")
    ends_with(
        members, 2, f"state_dir={state_dir!r} is not writable", arguments=["--state-dir", state_dir]
    )
    address = f"127.0.0.1:{free_port()}"
    arguments = ["--http", address, "--http-token-file", none]
    ends_with(members, 2, f"http_token_file={none!r} cannot be read", arguments=arguments)


def test_a_damaged_state_file_blocks_bootstrap_until_found_is_given(
    members: Members, tmp_path: Path
) -> None:
    """The previous cluster may still be running, and the member cannot tell where."""
    port = free_port()
    state_dir = tmp_path / "state"
    arguments = ["--state-dir", str(state_dir)]
    first = members.start("a", port=port, arguments=arguments)
    members.wait_all_up([first])
    (file,) = members.wait("it remembers", lambda: list(state_dir.glob("members-*.json")))
    members.end(first, signal.SIGTERM)
    assert members.wait_end(first) == 0
    file.write_text("{")
    second = members.start("b", port=port, arguments=arguments)
    members.wait("it explains why it waits", lambda: "unreadable" in second.log())
    assert "the state file cannot be used" in second.log()
    members.end(second, signal.SIGTERM)
    members.wait_end(second)
    assert "founded" not in second.log()
    members.wait_all_up([members.start("c", port=port, arguments=[*arguments, "--found"])])


def test_kubernetes_service_variables_are_ignored_with_one_log_line(
    members: Members, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Kubernetes sets them when the namespace has a Service named `tenure`."""
    service = {"TENURE_SERVICE_HOST": "10.0.0.7", "TENURE_PORT": "tcp://10.0.0.7:25520"}
    monkeypatch.setattr(processes, "clean_environment", lambda: {**clean_environment(), **service})
    member = members.start("a", port=free_port())
    members.wait_all_up([member])
    assert member.log().count("variables that Kubernetes set for a Service") == 1
    assert 'variables="TENURE_PORT TENURE_SERVICE_HOST"' in member.log()


def test_invalid_setting_exits_with_2(members: Members) -> None:
    ends_with(members, 2, "hand_over_timeout_s=-1", arguments=["--hand-over-timeout-s", "-1"])


@pytest.mark.parametrize(
    ("arguments", "texts"),
    [
        (["--cluster-name", "two"], ["two", "tenure"]),
        (["--hand-over-timeout-s", "3"], ["hand_over_timeout_s", "3", "10"]),
        (["--crash-evidence", "never"], ["crash_evidence", "never", "same-host"]),
        (["--frame-bytes-max", "100000"], ["frame_bytes_max", "100000", "8388608"]),
    ],
)
def test_member_with_mismatched_settings_exits_with_3_and_both_values(
    members: Members, arguments: Sequence[str], texts: Sequence[str]
) -> None:
    member = members.start("a", port=free_port())
    members.wait_all_up([member])
    ends_with(members, 3, *texts, seeds=[member.port], arguments=arguments)
    assert member.up_members() == {member.address}
    members.end(member, signal.SIGTERM)
    assert members.wait_end(member) == 0


def test_an_http_client_on_the_lanes_is_harmless(members: Members) -> None:
    """Both lanes drop the bytes, and another member can still join."""
    control, data, other = free_ports(3)
    member = members.start("a", port=control, arguments=["--data-port", str(data)])
    members.wait_all_up([member])
    clients = [talk_http(port) for port in (control, data) for _ in range(20)]
    second = members.start("b", port=other, seeds=[control])
    members.wait_all_up([member, second])
    for client in clients:
        client.close()
    assert member.running
    # The log has at most one line per reason, however many clients connect.
    assert len(member.log().splitlines()) < 40
    members.end(member, signal.SIGTERM)
    assert members.wait_end(member) == 0


def talk_http(port: int) -> socket.socket:
    """Send an HTTP request to `port` and return the open connection."""
    connection = socket.create_connection(("127.0.0.1", port), timeout=5)
    connection.sendall(b"GET /cluster HTTP/1.1\r\nHost: localhost\r\n\r\n" + b"x" * 500)
    return connection
