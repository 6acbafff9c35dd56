"""The service in docs/embedding.md runs under uvicorn, and ends when its member is downed."""

import os
import signal
import subprocess
import sys
import time

import httpx
import pytest

from bench.harness.ports import free_port
from tests.docs.pages import blocks

PAGE = "docs/embedding.md"


@pytest.mark.slow
def test_the_service_serves_until_its_member_is_downed(tmp_path):
    (tmp_path / "site_app.py").write_text("\n".join([*blocks(PAGE, "python"), "prepare_process()"]))
    port, web, admin = free_port(), free_port(), f"127.0.0.1:{free_port()}"
    variables = {
        "TENURE_PORT": str(port),
        "TENURE_SEEDS": f"127.0.0.1:{port}",
        "TENURE_HTTP": admin,
    }
    with (
        open(tmp_path / "log", "w") as log,
        httpx.Client(base_url=f"http://127.0.0.1:{web}", timeout=60, trust_env=False) as http,
        subprocess.Popen(
            [sys.executable, "-m", "uvicorn", "site_app:app", "--port", str(web)],
            cwd=tmp_path,
            env=os.environ | variables,
            stdout=log,
            stderr=log,
        ) as server,
    ):
        try:
            while not is_ready(http):
                assert server.poll() is None, (tmp_path / "log").read_text()
                time.sleep(0.1)
            assert [http.post("/visits").json() for _ in range(2)] == [1, 2]
            down = [sys.executable, "-m", "node", "down", f"127.0.0.1:{port}", "--http", admin]
            subprocess.run(down, capture_output=True, timeout=120)
            assert server.wait(120) in (0, -signal.SIGTERM)
        finally:
            server.kill()
    assert "member ended" in (tmp_path / "log").read_text()


def is_ready(http):
    try:
        return http.get("/ready").status_code == 200
    except httpx.ConnectError:
        return False
