"""Assemble the files that `examples/docker/Dockerfile` describes, without a container engine.

The COPY, ENV, WORKDIR, USER, ENTRYPOINT and CMD instructions are followed. The base image is this
machine, and RUN is replaced by installing the copied sources with this environment's dependencies.
"""

from __future__ import annotations

import json
import shlex
import shutil
import subprocess
import sys
import sysconfig
from dataclasses import dataclass
from pathlib import Path

from tests.style.sources import ROOT

DOCKERFILE = ROOT / "examples/docker/Dockerfile"
PREFIX = "/opt/tenure"


@dataclass(frozen=True)
class Image:
    """An image's configuration. `folders` maps its paths to folders of this machine."""

    folders: dict[str, Path]
    environment: dict[str, str]
    workdir: str
    user: tuple[int, int]
    entrypoint: list[str]
    command: list[str]


def stages() -> list[list[tuple[str, str]]]:
    """Return the (instruction, arguments) pairs of each stage."""
    found: list[list[tuple[str, str]]] = []
    for line in DOCKERFILE.read_text().replace("\\\n", " ").splitlines():
        if line.startswith("FROM "):
            found.append([])
        elif line and not line.startswith("#"):
            instruction, _, arguments = line.partition(" ")
            found[-1].append((instruction, arguments))
    return found


def environment() -> dict[str, str]:
    """Return the variables that the final stage sets."""
    return dict(pair.split("=", 1) for pair in shlex.split(dict(stages()[-1])["ENV"]))


def build(folder: Path, *applications: Path) -> Image:
    """Build the image in `folder`, with `applications` added to its working directory."""
    first, last = stages()
    sources, prefix, workdir = folder / "sources", folder / "prefix", folder / "workdir"
    _copy(first, sources)
    _copy(last, workdir)
    for application in applications:
        shutil.copy(application, workdir)
    _python("build", "--wheel", "--no-isolation", "--outdir", folder, sources)
    _python("venv", "--without-pip", prefix)
    (wheel,) = folder.glob("*.whl")
    _python("pip", "--python", prefix / "bin/python", "install", "--no-deps", "--no-index", wheel)
    script = prefix / "bin/tenure"  # it names its interpreter, which a container sees under PREFIX
    script.write_text(script.read_text().replace(str(prefix), PREFIX))
    dependencies = sysconfig.get_path("purelib")
    (site_packages,) = prefix.glob("lib/*/site-packages")
    (site_packages / "dependencies.pth").write_text(f"{dependencies}\n")
    subprocess.run(["chmod", "-R", "a+rX", prefix, workdir], check=True)

    config = dict(last)
    assert f"--from=build {PREFIX} {PREFIX}" in [arguments for _, arguments in last]
    uid, gid = map(int, config["USER"].split(":"))
    borrowed = {path: Path(path) for path in (sys.base_prefix, dependencies)}
    return Image(
        folders={**borrowed, PREFIX: prefix, config["WORKDIR"]: workdir},
        environment=environment(),
        workdir=config["WORKDIR"],
        user=(uid, gid),
        entrypoint=json.loads(config["ENTRYPOINT"]),
        command=json.loads(config["CMD"]),
    )


def _copy(stage: list[tuple[str, str]], workdir: Path) -> None:
    for instruction, arguments in stage:
        if instruction != "COPY" or arguments.startswith("--from"):
            continue
        *patterns, target = arguments.split()
        (workdir / target).mkdir(parents=True, exist_ok=True)
        for pattern in patterns:
            matches = list(ROOT.glob(pattern))
            assert matches, f"COPY {pattern}: no such file"
            for source in matches:
                if source.is_dir():
                    ignore = shutil.ignore_patterns("__pycache__")
                    shutil.copytree(source, workdir / target, dirs_exist_ok=True, ignore=ignore)
                else:
                    shutil.copy(source, workdir / target)


def _python(module: str, *arguments: str | Path) -> None:
    command = [sys.executable, "-m", module, *arguments]
    done = subprocess.run(command, capture_output=True, text=True, timeout=200, cwd="/")
    assert done.returncode == 0, done.stdout + done.stderr
