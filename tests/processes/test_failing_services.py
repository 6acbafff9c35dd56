"""A service does not outlive its failed member, whatever runs it."""

import contextlib
import os
import shutil
import signal
import subprocess
import sys

import pytest

from bench.harness.processes import ROOT, clean_environment
from tests.support.waiting import PATIENCE_S, block_until

pytestmark = [pytest.mark.slow, pytest.mark.core]

APP = "tests.processes.failing_service"


@contextlib.contextmanager
def service(program, folder, *prefix):
    folders = dict.fromkeys(("HOME", "XDG_RUNTIME_DIR"), str(folder))
    process = subprocess.Popen(
        [*prefix, sys.executable, "-m", *program.split()],
        cwd=folder,
        env=clean_environment() | folders | {"PYTHONPATH": str(ROOT)},
        start_new_session=True,
    )
    try:
        yield process
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.wait()


@pytest.mark.parametrize(
    ("how", "code"),
    [("plain", -signal.SIGTERM), ("cancels", -signal.SIGTERM), ("thread", 42), ("ignores", 11)],
)
def test_a_script_ends(how, code, tmp_path):
    with service(f"{APP} {how}", tmp_path) as process:
        assert process.wait(PATIENCE_S) == code


@pytest.mark.linux("it needs a pid namespace")
def test_the_first_process_of_a_container_ends(tmp_path):
    unshare = ("unshare", "--pid", "--fork", "--kill-child")
    if not shutil.which("unshare") or subprocess.run([*unshare, "true"], check=False).returncode:
        pytest.skip("this user cannot create a pid namespace")
    with service(f"{APP} plain", tmp_path, *unshare) as process:
        assert process.wait(PATIENCE_S) == 11


@pytest.mark.dev_extra
def test_uvicorn_ends(tmp_path):
    with service(f"uvicorn {APP}:asgi --lifespan on --uds web", tmp_path) as process:
        assert process.wait(PATIENCE_S) in (0, -signal.SIGTERM)
    assert (tmp_path / "started").exists()


@pytest.mark.dev_extra
def test_gunicorn_replaces_the_worker(tmp_path):
    started = tmp_path / "started"
    started.touch()
    with service(f"gunicorn {APP}:asgi -k uvicorn.workers.UvicornWorker -b unix:web", tmp_path):
        block_until(lambda: len(set(started.read_text().split())) == 2, "a second worker")
