"""The Compose file and the systemd units are valid, and their command lines form a cluster."""

from __future__ import annotations

import contextlib
import json
import os
import re
import shlex
import signal
import string
import subprocess
import sys
from pathlib import Path

import pytest

from bench.harness import programs
from tests.deployment.records import Records, cluster_of
from tests.style.sources import ROOT
from tests.support.containers.image import Image
from tests.support.containers.sandbox import (
    GATEWAY,
    PATIENCE_S,
    Mount,
    Sandbox,
    private_network,
    until,
)
from tests.support.servers.postgresql import PASSWORD, Postgresql

pytestmark = pytest.mark.deployment

COMPOSE = ROOT / "examples/docker/compose.yaml"
UNIT = ROOT / "examples/systemd/tenure.service"
GUARD_UNIT = UNIT.with_stem("tenure-guard")


@pytest.fixture
def hosts(tmp_path):
    """Return a function that creates hosts, on a network with a PostgreSQL server."""
    with contextlib.ExitStack() as stack:
        stack.enter_context(private_network())
        stack.enter_context(Postgresql(tcp=True, address=GATEWAY))

        def create(*names: str) -> list[Sandbox]:
            created = [Sandbox(tmp_path / name, name, n) for n, name in enumerate(names)]
            for host in created:
                stack.callback(host.close)
                stack.callback(lambda host=host: print(host.log))  # noqa: T201 - shown on failure
                known = f"127.0.0.1 localhost\n{GATEWAY} postgres db.example.com\n"
                host.file("hosts", f"{known}{host.address} {host.name}\n")
            return created

        yield create


def wait_for_cluster(members: list[Sandbox]) -> None:
    def is_formed() -> str | None:
        assert [member.exit_code for member in members] == [None] * len(members)
        return cluster_of(members)

    until("the cluster", is_formed)


def serve_and_stop(members: list[Sandbox], records: Records) -> None:
    """The members answer asks, and SIGTERM to all at once ends them gracefully."""
    wait_for_cluster(members)
    records.wait_for_load(members)
    records.assert_nothing_lost()
    for member in members:
        member.signal(signal.SIGTERM)
    until("the exits", lambda: all(member.exit_code is not None for member in members))
    assert [member.exit_code for member in members] == [0] * len(members)


def test_the_compose_services_form_a_cluster(image, hosts, records, tmp_path) -> None:
    shown = subprocess.run(
        [programs.find("docker-compose"), "--file", COMPOSE, "config", "--format", "json"],
        env={"HOME": tmp_path, "POSTGRES_PASSWORD": PASSWORD, "TENURE_APP": "ledger:setup"},
        capture_output=True, text=True, check=True, timeout=60,
    )  # fmt: skip
    services = json.loads(shown.stdout)["services"]
    keygen, *members = hosts("keygen", "member-1", "member-2", "member-3")
    for volume in ("key", "guard"):
        (tmp_path / volume).mkdir()
        os.chown(tmp_path / volume, *image.user)  # a new one takes the owner of the image's folder

    def start(host: Sandbox) -> None:
        service = services[host.name]
        assert Path(service["build"]["context"]) == ROOT
        mounts = {"/records": Mount(records.folder, read_only=False)}
        for each in service["volumes"]:
            mounts[each["target"]] = Mount(tmp_path / each["source"], each.get("read_only", False))
        command = image.entrypoint + (service.get("command") or image.command)
        environment = service.get("environment", {})
        host.start(image, command, environment, mounts, workdir=service.get("working_dir"))

    for _ in range(2):  # every `up` runs it
        start(keygen)
        until("the key", lambda: keygen.exit_code is not None)
        assert keygen.exit_code == 0
    for member in members:
        start(member)
    wait_for_cluster(members)
    kind, *health_check = services["member-1"]["healthcheck"]["test"]
    assert kind == "CMD"
    until("the health check", lambda: members[0].execute(*health_check).returncode == 0)
    assert len(list(tmp_path.glob("guard/*.guard"))) == len(members)
    serve_and_stop(members, records)
    assert list(tmp_path.glob("guard/*")) == []


def test_the_units_pass_systemd_analyze(tmp_path) -> None:
    copies = {tmp_path / unit.name: unit for unit in (UNIT, GUARD_UNIT)}
    for copy, unit in copies.items():  # the program in ExecStart must exist
        copy.write_text(unit.read_text().replace("/opt/tenure/bin/python", sys.executable))
    done = subprocess.run(["systemd-analyze", "verify", *copies], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    for copy in copies:
        assert copy.name not in done.stderr  # an unknown directive is only a warning


def assignments(file: Path) -> dict[str, str]:
    lines = file.read_text().splitlines()
    return dict(line.split("=", 1) for line in lines if "=" in line and not line.startswith("#"))


def test_the_guards_unit_starts_with_the_member_and_shares_its_user_and_directory() -> None:
    member, guard = assignments(UNIT), assignments(GUARD_UNIT)
    for key in ("User", "DynamicUser", "EnvironmentFile", "RuntimeDirectory"):
        assert guard[key] == member[key]
    assert guard["RuntimeDirectoryPreserve"] == member["RuntimeDirectoryPreserve"] == "yes"
    assert GUARD_UNIT.name in set(member["Wants"].split()) & set(member["After"].split())


def start_unit(
    host: Sandbox, image: Image, records: Records, file: Path = UNIT, **variables: str
) -> None:
    """Start or restart a unit's command, with the files that systemd would give it."""
    unit, run = assignments(file), host.folder / "run"
    name = unit["RuntimeDirectory"]
    directory = run / "private" / name
    if not run.exists():  # a dynamic user gets a link to a directory that is preserved
        directory.mkdir(int(unit["RuntimeDirectoryMode"], 8), parents=True)
        os.chown(directory, *image.user)
        (run / name).symlink_to(directory.relative_to(run))
    for credential in re.findall(r"(?m)^LoadCredential=([^:]+):", file.read_text()):
        os.chown(host.file(f"run/{credential}", "0123456789abcdef" * 4, mode=0o400), *image.user)
    mounts = {"/records": Mount(records.folder, False), "/run": Mount(run, False)}
    environment = assignments(UNIT.with_suffix(".env")) | {
        "TENURE_HOST": host.address,
        "TENURE_HTTP": "0.0.0.0:8550",
        "TENURE_APP": "ledger:setup",
        "PGPASSWORD": PASSWORD,
        **variables,
    }
    line = string.Template(unit["ExecStart"].replace("%H", host.name)).substitute(
        CREDENTIALS_DIRECTORY="/run", RUNTIME_DIRECTORY=f"/run/{name}"
    )
    # Like systemd with KillMode=mixed, the init passes SIGTERM to the main process only.
    host.start(image, image.entrypoint + shlex.split(line), environment, mounts)


def test_the_restart_of_a_killed_unit_releases_its_leases(image, hosts, records) -> None:
    (host,) = members = hosts("host-1")
    for _ in range(2):
        start_unit(host, image, records, TENURE_LEASE_TTL_S=str(5 * PATIENCE_S))
        wait_for_cluster(members)
        records.wait_for_load(members)
        host.signal(signal.SIGKILL)
        until("the exit", lambda: host.exit_code is not None)


def test_the_guards_unit_replaces_every_timeout_after_a_kill(image, hosts, records) -> None:
    """The killed unit does not start again, and both timeouts outlast the test."""
    killed, _ = members = hosts("host-1", "host-2")
    never_s = str(5 * PATIENCE_S)
    times = {"TENURE_LEASE_TTL_S": never_s, "TENURE_DOWN_AFTER_S": never_s}
    with killed.neighbour() as guard:
        start_unit(guard, image, records, GUARD_UNIT, **times)
        until("the guard", lambda: "guarding the members" in guard.log)
        for count, host in enumerate(members, 1):  # so the first hosts the singleton
            start_unit(host, image, records, **times)
            wait_for_cluster(members[:count])
        records.wait_for_load(members)
        killed.signal(signal.SIGKILL)
        until("the release", lambda: "released the lease of an exited process" in guard.log)
        wait_for_cluster(members[1:])
        records.wait_for_load(members[1:])
        guard.signal(signal.SIGTERM)
        until("the guard's exit", lambda: guard.exit_code is not None)
        assert guard.exit_code == 0


def test_the_units_of_two_hosts_form_a_cluster(image, hosts, records) -> None:
    members = hosts("host-1", "host-2")
    for host in members:
        start_unit(host, image, records)
    wait_for_cluster(members)
    records.wait_for_load(members)
    command = ("python", "-m", "node", "rebalance", "account")
    assert "the token is missing" in members[0].execute(*command).stderr
    done = members[0].execute("env", "TENURE_HTTP_TOKEN_FILE=/run/http.token", *command)
    assert done.returncode == 0, done.stderr
    serve_and_stop(members, records)
