"""The wheel contains only the six packages and the pytest plugin, installs, and runs."""

from __future__ import annotations

import os
import re
import shutil
import signal
import subprocess
import sys
import sysconfig
import zipfile
from itertools import takewhile
from pathlib import Path

import httpx
import pytest

from bench.harness.ports import ports_in_a_row
from lease.version import VERSION
from tests.style.sources import ROOT, WHEEL_PACKAGES

PLUGIN = "pytest_tenure.py"
USES_THE_EXAMPLES = """
import sys
sys.modules["examples"] = None  # makes an import of it fail
import bank.actors, cart, chat.rooms, scheduler.projection, shop.actors, webhooks.actors
from node.testkit import World

def show(app, cls, method, *arguments):
    with World(1, "a", setup=app) as world:
        entity = world.until_all_up().client("web").entities(cls)["x"]
        print(world.run(getattr(entity, method)(*arguments), node="web"))

show(cart, cart.Cart, "add", "tea", 2)
show(bank.actors, bank.actors.Transfer, "outcome")
show(chat.rooms, chat.rooms.Room, "who")
show(shop.actors, shop.actors.Payment, "number")
show(webhooks.actors.Failure, webhooks.actors.Failure, "replay")
"""


@pytest.fixture(scope="module")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The wheel, built once with the build backend of this environment."""
    folder = tmp_path_factory.mktemp("wheel")
    run(sys.executable, "-m", "build", "--wheel", "--no-isolation", "--outdir", folder, cwd=ROOT)
    (built,) = folder.glob("*.whl")
    return built


def run(*command: str | Path, cwd: Path) -> str:
    """Run a command without the checkout's environment variables and return its output."""
    environment = {
        key: value
        for key, value in os.environ.items()
        if key != "PYTHONPATH" and not key.startswith("TENURE_")
    }
    result = subprocess.run(
        command, cwd=cwd, env=environment, capture_output=True, text=True, timeout=300, check=False
    )
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


def test_wheel_contains_only_the_six_packages_and_the_licence(wheel: Path) -> None:
    names = zipfile.ZipFile(wheel).namelist()
    tops = {name.split("/")[0] for name in names}
    assert {top for top in tops if not top.endswith(".dist-info")} == {*WHEEL_PACKAGES, PLUGIN}
    assert any(name.endswith("licenses/LICENSE") for name in names)
    modules = {name for name in names if name.endswith(".py")}
    sources = {
        str(path.relative_to(ROOT))
        for package in WHEEL_PACKAGES
        for path in (ROOT / package).rglob("*.py")
    }
    assert modules == {*sources, PLUGIN}
    page = {str(path.relative_to(ROOT)) for path in (ROOT / "node/management/static").iterdir()}
    assert page
    assert page <= set(names)


@pytest.mark.slow
@pytest.mark.linux("the kernel must prove a crash")
def test_wheel_installs_and_runs_outside_the_checkout(wheel: Path, tmp_path: Path) -> None:
    """The dependencies are borrowed from this environment, so no package index is needed."""
    python = fresh_environment(tmp_path)
    install(python, wheel, "--no-deps", "--no-index", cwd=tmp_path)
    site_packages = run(
        python, "-c", "import sysconfig; print(sysconfig.get_path('purelib'))", cwd=tmp_path
    ).strip()
    Path(site_packages, "lent.pth").write_text(sysconfig.get_path("purelib") + "\n")
    assert_runs(python, tmp_path)
    assert "--tenure-seed" in run(python, "-m", "pytest", "--help", cwd=tmp_path)
    assert_demo_runs(python.with_name("tenure"), tmp_path)
    copied = shutil.copytree(ROOT / "examples", tmp_path / "copied")
    shown = run(python, "-c", USES_THE_EXAMPLES, cwd=copied)
    assert shown.split() == ["2", "unknown", "[]", "None", "False"]


def assert_demo_runs(tenure: Path, cwd: Path) -> None:
    """The demo fails over, keeps its dashboard up, and stops its members when interrupted."""
    command = [tenure, "demo", "--keep", "--port", str(ports_in_a_row(6)[0])]
    with subprocess.Popen(command, cwd=cwd, stdout=subprocess.PIPE, text=True) as demo:
        try:
            shown = "".join(takewhile(lambda line: "Dashboard" not in line, demo.stdout))
            assert "No number was lost or repeated" in shown
            running = next(line for line in demo.stdout if "kill -9" in line)
            port, pid = map(int, re.search(r":(\d+)\. .* (\d+)$", running).groups())
            assert f"kill -9 {pid})" not in shown
            page = httpx.get(f"http://127.0.0.1:{port + 3}/", timeout=60, trust_env=False)
            assert "<html" in page.text
        finally:
            demo.send_signal(signal.SIGINT)
            demo.communicate(timeout=120)
    assert demo.returncode == 0
    with pytest.raises(ProcessLookupError):
        os.kill(pid, 0)


@pytest.mark.long
def test_wheel_installs_with_its_dependencies(wheel: Path, tmp_path: Path) -> None:
    python = fresh_environment(tmp_path)
    install(python, wheel, cwd=tmp_path)
    assert_runs(python, tmp_path)


def fresh_environment(folder: Path) -> Path:
    """Create a virtual environment and return its interpreter."""
    run(sys.executable, "-m", "venv", "--without-pip", folder / "venv", cwd=folder)
    return folder / "venv" / "bin" / "python"


def install(python: Path, wheel: Path, *options: str, cwd: Path) -> None:
    """Install the wheel into the environment of `python`."""
    pip = (sys.executable, "-m", "pip", "--python", python, "install", "--quiet")
    run(*pip, *options, wheel, cwd=cwd)


def assert_runs(python: Path, cwd: Path) -> None:
    """Check that both entry points run from the installed files."""
    where = run(python, "-c", "import node; print(node.__file__)", cwd=cwd)
    assert where.startswith(str(cwd / "venv"))
    assert "--seed" in run(python, "-m", "node", "--help", cwd=cwd)
    for package in ("node", "lease"):
        assert run(python, "-m", package, "--version", cwd=cwd) == f"tenure {VERSION}\n"
    assert "--seed" in run(python.with_name("tenure"), "--help", cwd=cwd)
