"""What can be checked of the Dockerfile and the Compose file without root."""

from __future__ import annotations

import os
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest
import yaml

from node.management.auth import read_token
from tests.docs.pages import page
from tests.support.containers.image import stages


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


@pytest.mark.slow
@pytest.mark.core
def test_compose_creates_the_token_of_its_members_and_replaces_no_secret(tmp_path) -> None:
    services = yaml.safe_load(page("examples/docker/compose.yaml"))["services"]
    keygen = services["keygen"]
    (path,) = {services[f"member-{n}"]["environment"]["TENURE_HTTP_TOKEN_FILE"] for n in (1, 2, 3)}
    token_file = tmp_path / Path(path).relative_to(keygen["working_dir"])
    environment = {"PATH": f"{Path(sys.executable).parent}:{os.defpath}"}

    def generate() -> tuple[str, str]:
        subprocess.run(keygen["command"], cwd=tmp_path, env=environment, check=True, timeout=60)
        return (tmp_path / "cluster.key").read_text(), read_token("token", str(token_file))

    key, token = generate()
    assert token_file.stat().st_mode & 0o077 == 0
    assert generate() == (key, token)
    token_file.unlink()  # as in the volume of an earlier release
    kept_key, new_token = generate()
    assert kept_key == key
    assert new_token != token
