"""A real Docker engine, with stand-ins for the images that the examples would pull."""

from __future__ import annotations

import contextlib
import os
import shutil
from collections.abc import Iterator
from pathlib import Path

from bench.harness import programs
from tests.support.containers.sandbox import until
from tests.support.engine.commands import daemon, run, succeeds

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "tenure/containers"
STAND_INS = {"python:3.15-slim": "python.Dockerfile", "postgres:18": "postgres.Dockerfile"}


@contextlib.contextmanager
def engine(folder: Path) -> Iterator[None]:
    """Run the engine, so that `docker` and `docker compose` work."""
    with daemon(folder, "dockerd", f"--data-root={folder / 'data'}", "--storage-driver=overlay2"):
        until("the engine", lambda: succeeds("docker", "version"))
        plugins = Path.home() / ".docker/cli-plugins"
        plugins.mkdir(parents=True)
        (plugins / "docker-compose").symlink_to(programs.find("docker-compose"))
        run("docker", "import", CACHE / "root.tar", "localhost/debian")
        shutil.copytree(CACHE / "wheels", folder / "context/wheels")
        for archive in ("python3.15.tar", "postgresql18.tar"):
            shutil.copy(CACHE / archive, folder / "context")
        for tag, file in STAND_INS.items():
            build(tag, Path(__file__).with_name(file).read_text(), folder / "context")
        yield


def build(tag: str, dockerfile: str, context: Path | None = None) -> None:
    """Build an image from the text of a Dockerfile."""
    source = ("--file", "-", context) if context else ("-",)
    run("docker", "build", "--tag", tag, *source, input=dockerfile)
