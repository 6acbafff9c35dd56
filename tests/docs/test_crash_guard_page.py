"""The crash guard's example fails over with a sibling, with the sidecar, and unguarded."""

import re

import pytest

from tests.docs.pages import block, markers
from tests.docs.terminal import on_free_ports, paste
from tests.support.guard_directory import local_tmp_path as local_tmp_path

PAGE = "docs/faster-failover.md"
RELEASED = "released the lease of an exited process"
# A failover that waited for this lease would outlast the example's timeout.
LONG_TTL = "export TENURE_LEASE_TTL_S=600\n"

pytestmark = pytest.mark.linux("the kernel must prove a crash")


def fail_over(script, directory):
    """Run the example's commands, check that the singleton has moved, and return the output."""
    (directory / "app.py").write_text(block(PAGE, "app"))
    settings = block(PAGE, "settings").replace("/dev/shm", str(directory))
    (directory / "cluster.toml").write_text(settings)
    output = paste(on_free_ports(script) + "echo $a $b", directory)
    assert re.findall(r"(?m)^\d+$", output) == output.splitlines()[-1].split()
    return output


def test_every_example_is_covered():
    """`tests/scenarios/persistence/test_stand_ins.py` runs the last one."""
    assert markers(PAGE, r"\w+") == ["app", "settings", "run", "sidecar", "lost-machine"]


@pytest.mark.slow
def test_the_other_member_releases_the_lease(local_tmp_path):
    assert RELEASED in fail_over(LONG_TTL + block(PAGE, "run"), local_tmp_path)


@pytest.mark.slow
def test_the_sidecar_releases_the_lease_of_a_member_without_a_sibling(local_tmp_path):
    sidecar = f"{block(PAGE, 'sidecar').strip()} 2>guard.log & guard=$!\n"
    apart = block(PAGE, "run").replace("2>b.log", "--crash-guard-dir elsewhere 2>b.log")
    script = LONG_TTL + sidecar + apart.replace(" b.log", " guard.log")
    assert RELEASED in fail_over(script + "kill $guard; wait $guard\n", local_tmp_path)


@pytest.mark.slow
def test_the_example_also_works_with_an_unusable_directory(local_tmp_path):
    unusable = "export TENURE_CRASH_GUARD_DIR=/proc/guard TENURE_LEASE_TTL_S=5\n"
    output = fail_over(unusable + block(PAGE, "run"), local_tmp_path)
    assert output.count("cannot use the guard directory") == 1
    assert RELEASED not in output
