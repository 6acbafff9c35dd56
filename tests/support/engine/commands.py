"""Run the daemons and clients of the engine and the node."""

from __future__ import annotations

import contextlib
import subprocess
from collections.abc import Iterator
from pathlib import Path


def is_confined() -> bool:
    """Return whether this process runs in the namespaces that `confine.sh` has set up."""
    return Path("/run/confined").is_dir()


def run(*command: str | Path, **options: object) -> str:
    """Return the output of a command, which must succeed."""
    done = subprocess.run(command, capture_output=True, text=True, timeout=600, **options)
    assert done.returncode == 0, f"{command}\n{done.stdout}{done.stderr}"
    return done.stdout


def succeeds(*command: str | Path) -> bool:
    return subprocess.run(command, capture_output=True, timeout=60).returncode == 0


@contextlib.contextmanager
def daemon(folder: Path, *command: str | Path) -> Iterator[None]:
    """Run a daemon with its log in `folder`. An exception in the block gets the log's end."""
    assert is_confined(), "this daemon would change the machine: run `make test-containers`"
    log = folder / f"{Path(command[0]).name}.log"
    with log.open("ab") as file:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=file, stderr=file)
    try:
        yield
    except Exception as error:
        error.add_note(f"{log.name}:\n{log.read_text()[-3000:]}")
        raise
    finally:
        process.kill()
        process.wait()
