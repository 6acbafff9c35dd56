"""A guard acts on the file of a killed member of another release.

`record.py` wrote the recorded files. Their names and identities hold only for the store's path and
the inode that they had then, so processes of the latest release test those, and the lock.
"""

from __future__ import annotations

import json
import shutil

import pytest

from node import Settings
from node.control.crash_guard import guard_file, proof
from node.control.crash_guard.reporting import reporting_key
from tests.compat import release
from tests.compat.record import FOLDERS, read_guard_file, read_lease
from tests.compat.stored_data import data, recorded
from tests.node.control.crash_guard.machine import machine
from tests.support.guard_directory import local_tmp_path
from tests.support.rolling_upgrade import old_source

__all__ = ["data", "local_tmp_path", "machine", "old_source"]

pytestmark = [pytest.mark.core, pytest.mark.linux("the lock gives the proof")]
since_0_12 = pytest.mark.parametrize("data", list(FOLDERS)[11:], indirect=True)
LEASE = "tenure/singleton/counter"


@pytest.fixture
def left_file(data, machine):
    """The recorded file and store on this machine. Only the file's name and identity are new."""
    for each in data.glob("guard/leases.sqlite*"):
        shutil.copy(each, machine.directory / each.name.replace(".sqlite", ".db"))
    (original,) = data.glob("guard/*.guard")
    prefix = guard_file.prefix_of(Settings(**machine.values()))
    path = machine.guard_dir / (prefix + original.name.partition("-")[2])
    machine.guard_dir.mkdir()
    path.touch(0o600)
    text = original.read_text()
    with path.open("w") as file:
        file.write(text.replace(json.loads(text)["identity"], proof.identity_of(file.fileno())))
    return path


@since_0_12
async def test_every_value_is_what_the_release_read(data, left_file):
    expected = recorded(data, "expected-guard-file")
    assert all([expected["leases"], expected["exit_report"]["peers"], expected["allows_report"]])
    found = read_guard_file(left_file)
    assert found["exit_report"].pop("known") is None  # these files do not list the last view
    assert {field: found[field] for field in expected} == expected
    # A guard reports the exit only if it names its own key as the member did.
    assert reporting_key(Settings(keys=data / "keys" / "a")) == expected["key"]


@since_0_12
@pytest.mark.usefixtures("left_file")
async def test_a_guard_releases_the_recorded_lease(data, machine):
    (lease,) = recorded(data, "expected-guard-file")["leases"]
    assert (await read_lease(machine.url, LEASE)).holder == lease["holder"]
    assert machine.finds_exit()
    await machine.until_released(LEASE)
    assert machine.files() == []


def on_release(source):
    return ["env", *(f"{name}={value}" for name, value in release.environment(source).items())]


@pytest.mark.slow
async def test_a_guard_acts_for_a_member_of_the_release_only_after_its_exit(machine, old_source):
    member = await machine.holder(prefix=on_release(old_source))
    assert not machine.finds_exit()
    assert await machine.is_held()
    machine.kill(member)
    assert machine.finds_exit()
    await machine.until_released()


@pytest.mark.slow
async def test_the_sidecar_of_the_release_acts_for_a_member_of_the_checkout(machine, old_source):
    machine.kill(await machine.holder())
    assert await machine.is_held()
    machine.run("-m", "node", "crash-guard", prefix=on_release(old_source))
    await machine.until_released()
