"""What can be checked of the Dockerfile, the Compose file and the chart without root or helm."""

from __future__ import annotations

import os
import re
import subprocess
import sys
import threading
import tomllib
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
import yaml

from bench.harness.ports import free_port
from node import Settings
from node.management.auth import read_token
from tests.docs.pages import page
from tests.support.containers.image import environment, stages

MEMBERS = ("member-1", "member-2", "member-3")


@pytest.fixture
def services():
    return yaml.safe_load(page("examples/docker/compose.yaml"))["services"]


def test_the_build_stage_copies_every_package() -> None:
    """The build backend leaves a missing package out of the wheel without an error."""
    wheel = tomllib.loads(page("pyproject.toml"))["tool"]["hatch"]["build"]["targets"]["wheel"]
    copied = {arguments for instruction, arguments in stages()[0] if instruction == "COPY"}
    sources = {source for arguments in copied for source in arguments.split()[:-1]}
    assert set(wheel["only-include"]) <= sources


def test_the_final_stage_compiles_the_standard_library() -> None:
    """`engine/test_compose.py` checks the effect in the built image."""
    commands = [arguments for instruction, arguments in stages()[-1] if instruction == "RUN"]
    assert any("compileall" in command and "stdlib" in command for command in commands)


def test_the_image_lets_its_user_read_the_files_of_a_private_checkout(tmp_path) -> None:
    final = stages()[-1]
    last_copy = max(at for at, (instruction, _) in enumerate(final) if instruction == "COPY")
    module = tmp_path / "examples/counter.py"
    module.parent.mkdir()
    module.touch(0o600)
    for instruction, arguments in final[last_copy:]:
        if instruction == "RUN" and arguments.startswith("chmod "):
            subprocess.run(arguments.split(), cwd=tmp_path, check=True, timeout=60)
    assert module.stat().st_mode & 0o777 == 0o644


def test_the_image_takes_its_time_zones_from_the_pinned_tzdata() -> None:
    build = stages()[0]
    assert any(name == "COPY" and "constraints.txt" in arguments for name, arguments in build)
    assert "--constraint constraints.txt" in dict(build)["RUN"]
    assert re.search(r"(?m)^tzdata==[\d.]+$", page("constraints.txt"))
    command = [sys.executable, "-c", "import zoneinfo; print(zoneinfo.TZPATH)"]
    assert subprocess.check_output(command, env=environment(), text=True, timeout=60) == "()\n"


def test_compose_keeps_the_database_in_a_named_volume(services) -> None:
    """The folder depends on the image's version. With another one, `down` loses the journal."""
    assert services["postgres"]["image"] == "postgres:18"
    assert services["postgres"]["volumes"] == ["database:/var/lib/postgresql"]


def test_compose_shares_a_guard_directory_that_the_images_user_owns(services) -> None:
    (directory,) = {services[each]["environment"]["TENURE_CRASH_GUARD_DIR"] for each in MEMBERS}
    assert all(f"guard:{directory}" in services[each]["volumes"] for each in MEMBERS)
    (owned,) = re.findall(
        r"install --directory --owner 10001 .*", page("examples/docker/Dockerfile")
    )
    assert directory in owned.split()


def test_compose_publishes_ports_only_on_loopback(services) -> None:
    ports = [port for service in services.values() for port in service.get("ports", [])]
    assert {port.partition(":")[0] for port in ports} == {"127.0.0.1"}


def test_compose_waits_for_a_graceful_shutdown(services) -> None:
    periods_s = [int(services[each]["stop_grace_period"].removesuffix("s")) for each in MEMBERS]
    assert min(periods_s) > Settings().shutdown_timeout_s


def test_the_chart_restarts_no_pod_that_is_only_unready() -> None:
    template = page("examples/helm/tenure/templates/deployment.yaml")
    probes = dict(re.findall(r"(\w+)Probe:\s+httpGet: \{ path: /health/(\w+)", template))
    assert probes == {"startup": "live", "readiness": "ready", "liveness": "live"}


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.parametrize(("status", "exit_code"), [(200, 0), (503, 1)])
def test_the_health_check_follows_readiness_despite_a_proxy(services, status, exit_code) -> None:
    class Readiness(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(status if self.path == "/health/ready" else 404)
            self.end_headers()

    program = services["member-1"]["healthcheck"]["test"][-1]
    variables = {"http_proxy": f"http://127.0.0.1:{free_port()}"}
    with HTTPServer(("127.0.0.1", 0), Readiness) as server:
        command = [sys.executable, "-c", program.replace("8550", str(server.server_port))]
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        try:
            assert subprocess.call(command, env=variables, timeout=60) == exit_code
        finally:
            server.shutdown()


@pytest.mark.slow
@pytest.mark.core
def test_compose_creates_the_token_of_its_members_and_replaces_no_secret(
    services, tmp_path
) -> None:
    keygen = services["keygen"]
    (path,) = {services[each]["environment"]["TENURE_HTTP_TOKEN_FILE"] for each in MEMBERS}
    token_file = tmp_path / Path(path).relative_to(keygen["working_dir"])
    variables = {"PATH": f"{Path(sys.executable).parent}:{os.defpath}"}

    def generate() -> tuple[str, str]:
        subprocess.run(keygen["command"], cwd=tmp_path, env=variables, check=True, timeout=60)
        return (tmp_path / "cluster.key").read_text(), read_token("token", str(token_file))

    key, token = generate()
    assert token_file.stat().st_mode & 0o077 == 0
    assert generate() == (key, token)
    token_file.unlink()  # as in the volume of an earlier release
    kept_key, new_token = generate()
    assert kept_key == key
    assert new_token != token
