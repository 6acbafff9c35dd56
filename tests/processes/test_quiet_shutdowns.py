"""No usual way to stop a process makes its member report an ended task."""

import os
import signal
import subprocess
import sys

import pytest

from bench.harness.processes import ROOT
from tests.support.waiting import PATIENCE_S, block_until

pytestmark = [pytest.mark.dev_extra, pytest.mark.core]

APP = "tests.processes.stopped_app"
COMMAND = f"node --app {APP}:setup --port 0 --store sqlite:store.db"


@pytest.mark.parametrize(
    ("program", "number"),
    [
        (COMMAND, signal.SIGTERM),
        (APP, signal.SIGINT),
        (f"uvicorn {APP}:asgi --lifespan on --uds web", signal.SIGINT),
        (f"gunicorn {APP}:asgi -k uvicorn.workers.UvicornWorker -b unix:web", signal.SIGTERM),
    ],
    ids=["command", "asyncio.run", "uvicorn", "gunicorn"],
)
def test_a_shutdown_reports_no_ended_task(program, number, tmp_path):
    log, folders = tmp_path / "log", dict.fromkeys(("HOME", "XDG_RUNTIME_DIR"), str(tmp_path))
    with log.open("w") as output:
        process = subprocess.Popen(
            [sys.executable, "-m", *program.split()],
            cwd=tmp_path,
            env=os.environ | folders | {"PYTHONPATH": str(ROOT)},
            stderr=output,
            start_new_session=True,
            # A test run in the background would pass SIGINT on as ignored.
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
        )
    try:
        block_until(lambda: "the entity has replied" in log.read_text(), "a reply")
        process.send_signal(number)
        process.wait(PATIENCE_S)
    finally:
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
            process.wait()
    assert "own task" not in log.read_text()
    assert "terminating the process" not in log.read_text()
