"""Run a program that may fence itself, and detect whether its timer has fired."""

import os
import signal
import subprocess
import sys
from pathlib import Path

from node.base.exit_codes import SELF_FENCED

ROOT = Path(__file__).parents[4]


def python(directory, *arguments, prefix=()):
    return subprocess.run(
        [*prefix, sys.executable, *arguments],
        cwd=directory,
        env=os.environ | {"PYTHONPATH": str(ROOT)},
        capture_output=True,
        text=True,
        timeout=120,
    )


def has_timer_fired(done):
    """On a busy machine, the second timer can overtake the first."""
    return done.returncode in (SELF_FENCED, -signal.SIGKILL) and "cut short" not in done.stderr
