"""Extract the source of a release from the Git history and run programs against it."""

from __future__ import annotations

import contextlib
import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
COMMITS = {
    "0.1": "14052e9a4952d8587701818145065c567a2b3f0a",
    "0.2": "52261ba456225e398cc18a32bb0cc88120e5d4db",
    "0.3": "51034901135cb0e3f2904d238ca340252996fce5",
    "0.4": "4a61ec1c7413d9faa5928db5e3cb60c1e247159e",
    "0.5": "216c5fb513286d98fa2e9f31d486daced24358e4",
    "0.6": "c430c32f6a2c09409a13cb75d8b322257fb88aab",
    "0.7": "a49bae252ce7503cdc8e06f355f7ff4336eb8404",
    "0.8": "5c1b2ddd7d773a12c3ea9866e92b1bbe0bde5ef8",
    "0.9": "84fcfa96262f6d4de1b50a4d1ef95def59a49740",
    "0.10": "bd9ae72a32ab5db0d4d8e0f788b618d5447b0fb9",
    "0.11": "733841db390083c8f2f8cd615fd4df7a231cfa71",
    "0.12": "7f7dc4ebb1a6c2d5b2074b1043b27cbc964c65b6",
    "0.13": "de6aed20aa9ceafe155132a80f2c0f299a970c52",
    "0.14": "e79969cfeb9c75c48046b119e93ecd8998346fd6",
}
*_, LATEST = COMMITS
PRODUCT = ("downing", "gossip", "lease", "node", "sharding", "singleton")
# For tests that are not about protection: neither a stall nor the end of a peer downs a member.
UNPROTECTED = "--protection=none"
BYTECODE = ROOT / "build/release-bytecode"


class ReleaseMissingError(Exception):
    """The checkout does not contain the release commit."""


def extract(directory: Path, version: str = LATEST) -> Path:
    """Write the release's packages and manual, but no tests, into `directory` and return it."""
    command = ["git", "archive", COMMITS[version], *PRODUCT, "examples", "docs"]
    try:
        archive = subprocess.run(command, cwd=ROOT, capture_output=True, check=True, timeout=60)
    except (FileNotFoundError, subprocess.CalledProcessError) as error:
        reason = getattr(error, "stderr", b"git is not installed").decode().strip()
        raise ReleaseMissingError(
            f"cannot read release commit {COMMITS[version]} ({reason}): use a Git clone with the "
            "full history, for example after `git fetch --unshallow`"
        ) from error
    directory.mkdir(exist_ok=True)
    subprocess.run(["tar", "-x", "-C", directory], input=archive.stdout, check=True, timeout=60)
    _share_bytecode(directory, BYTECODE / COMMITS[version])
    return directory


def _share_bytecode(source: Path, store: Path) -> None:
    """Let all copies of a release compile each module once.

    Python still checks the bytecode against its source's size and time, which is the commit's.
    """
    for package in {file.parent for name in PRODUCT for file in (source / name).rglob("*.py")}:
        shared = store / package.relative_to(source)
        with contextlib.suppress(OSError):  # The checkout may be read-only, or the link may exist.
            shared.mkdir(parents=True, exist_ok=True)
            (package / "__pycache__").symlink_to(shared)


def environment(source: Path) -> dict[str, str]:
    """Variables that make Python import the product from `source` and `tests` from this tree."""
    return {"PYTHONSAFEPATH": "1", "PYTHONPATH": f"{source}{os.pathsep}{ROOT}"}


def rerun_on_release(module: str, directory: Path) -> int:
    """Run `python -m module SOURCE` against the latest release and return the exit code."""
    source = extract(directory, LATEST)
    command = [sys.executable, "-m", module, str(source)]
    return subprocess.run(command, env=os.environ | environment(source), check=False).returncode


def loaded_sources() -> set[str]:
    """The source trees from which this process has imported product modules."""
    return {
        str(Path(module.__file__).parents[module.__name__.count(".") + hasattr(module, "__path__")])
        for name, module in list(sys.modules.items())
        if name.partition(".")[0] in PRODUCT and getattr(module, "__file__", None)
    }
