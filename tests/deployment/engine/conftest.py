"""The engine, and the image that it builds from the project's Dockerfile."""

from __future__ import annotations

import shutil

import pytest

from tests.style.sources import ROOT
from tests.support.engine import docker
from tests.support.engine.commands import run


@pytest.fixture(scope="session")
def checkout(tmp_path_factory):
    """Copy the sources. Without BuildKit, the engine would be sent .venv too."""
    folder = tmp_path_factory.mktemp("checkout")
    ignore = shutil.ignore_patterns(".*", "__pycache__")
    return shutil.copytree(ROOT, folder, ignore=ignore, dirs_exist_ok=True)


@pytest.fixture(scope="session")
def built_image(checkout, tmp_path_factory):
    with docker.engine(tmp_path_factory.mktemp("docker")):
        file = checkout / "examples/docker/Dockerfile"
        run("docker", "build", "--file", file, "--tag", "tenure:dev", checkout)
        yield "tenure:dev"
