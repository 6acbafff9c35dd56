"""What proves the exit of a real process, and what does not."""

import json
import math
import os
import shutil
import signal
from pathlib import Path

import pytest

from lease.host_clock import clock_identity
from node.control.crash_guard import proof, rule
from tests.support.waiting import until

pytestmark = [pytest.mark.slow, pytest.mark.core, pytest.mark.linux("the lock gives the proof")]


async def test_killed_holder_is_released_once_and_leaves_no_file(machine):
    holder = await machine.holder()
    assert not machine.finds_exit()
    machine.kill(holder)
    assert await machine.is_held()
    assert machine.finds_exit()
    assert not machine.finds_exit()
    await machine.until_released()
    assert machine.files() == []


async def test_holder_without_the_setting_keeps_its_lease(machine):
    machine.kill(await machine.holder(crash_guard_dir=None))
    assert not machine.finds_exit()
    assert await machine.is_held()
    assert not machine.guard_dir.exists()


@pytest.mark.parametrize("then", ["hold", "close_descriptors", "end_main_thread"])
async def test_process_with_a_thread_left_gives_no_proof_even_if_paused(machine, then):
    holder = await machine.holder(then)
    holder.signal(signal.SIGSTOP)
    assert not machine.finds_exit()
    machine.kill(holder)
    assert machine.finds_exit()


@pytest.mark.parametrize("then", ["fork", "use_worker", "use_earlier_worker"])
async def test_living_fork_or_keeper_delays_the_proof(machine, then):
    holder = await machine.holder(then)
    os.kill(holder.other, signal.SIGSTOP)
    stat = Path(f"/proc/{holder.other}/stat")
    await until(lambda: stat.read_text().rpartition(")")[2].split()[0] == "T")
    holder.signal(signal.SIGKILL)
    holder.reap()
    assert not machine.finds_exit()
    os.kill(holder.other, signal.SIGKILL)
    await until(machine.finds_exit)
    await machine.until_released()


async def test_copy_of_a_living_holders_file_proves_nothing(machine):
    await machine.holder()
    (file,) = machine.files()
    shutil.copy2(file, machine.directory / "copy").replace(file)
    assert not machine.finds_exit()
    assert machine.files() == []


async def test_file_of_another_boot_volume_device_or_inode_proves_nothing(machine):
    """A btrfs subvolume that is restored from a snapshot differs only in its file system id."""
    machine.kill(await machine.holder())
    (file,) = machine.files()
    (kept := machine.directory / "kept").hardlink_to(file)
    content = json.loads(file.read_text())
    boot_id = clock_identity().partition("/")[0]
    parts = [boot_id, os.statvfs(file).f_fsid, file.stat().st_dev, file.stat().st_ino]
    for wrong in (*range(len(parts)), None):
        identity = "/".join(f"{part}0" if n == wrong else str(part) for n, part in enumerate(parts))
        file.write_text(json.dumps(content | {"identity": identity}))
        assert machine.finds_exit() is (wrong is None)
        file.hardlink_to(kept)


async def test_doubtful_file_proves_nothing_and_is_left_with_one_warning(machine, caplog):
    machine.kill(await machine.holder())
    (file,) = machine.files()
    text, moved = file.read_text(), machine.directory / "moved"

    def is_left(why, **values):
        caplog.clear()
        guard, exits = machine.guard(**values)
        guard.poll()
        guard.poll()
        warned = [why in record.why for record in caplog.records]
        return (exits.count, machine.files(), warned) == (0, [file], [True] * bool(why))

    assert is_left("cluster name", cluster_name="other")
    assert is_left("lease store", lease=f"{machine.url}.other")
    file.write_text(json.dumps(json.loads(text) | {"version": 2}))
    assert is_left("version")
    file.write_text(text)
    file.chmod(0o620)
    assert is_left("same user")
    file.chmod(0o600)
    file.rename(moved)
    file.symlink_to(moved)
    assert is_left("")
    file.unlink()
    os.mkfifo(file, 0o600)
    assert is_left("same user")
    moved.replace(file)
    assert machine.finds_exit()


@pytest.mark.namespaces
async def test_file_of_another_user_proves_nothing(machine):
    machine.kill(await machine.holder())
    (file,) = machine.files()
    os.chown(file, 65534, -1)
    assert not machine.finds_exit()
    os.chown(file, os.geteuid(), -1)
    assert machine.finds_exit()


async def test_torn_file_proves_nothing_and_is_deleted(machine):
    machine.kill(await machine.holder())
    (file,) = machine.files()
    text = file.read_bytes()
    for torn in (text[:-5], b"", b"[]", b"null", b'{"version": 1}', b"\xff", b"[" * 100_000):
        file.touch(0o600)
        file.write_bytes(torn)
        assert not machine.finds_exit()
        assert machine.files() == []


@pytest.mark.parametrize("fault", ["torn", "another boot id"])
async def test_guard_warns_when_it_discards_a_file_that_it_saw_locked(
    machine, fault, caplog, monkeypatch
):
    monkeypatch.setattr(rule, "FRESH_S", math.inf)  # a stall must not spoil the witness
    holder = await machine.holder()
    guard, exits = machine.guard()
    guard.poll()
    machine.kill(holder)
    (file,) = machine.files()
    boot_id = clock_identity().partition("/")[0]
    file.write_text("{" if fault == "torn" else file.read_text().replace(boot_id, "another"))
    guard.poll()
    (record,) = caplog.records
    assert (record.levelname, record.file) == ("WARNING", str(file))
    assert "its leases must expire" in record.why
    assert (exits.count, machine.files()) == (0, [])


async def test_neither_a_copy_nor_a_proven_exit_causes_a_warning(machine, caplog, monkeypatch):
    monkeypatch.setattr(rule, "FRESH_S", math.inf)
    holder = await machine.holder()
    (file,) = machine.files()
    guard, exits = machine.guard()
    guard.poll()
    shutil.copy2(file, file.with_stem(f"{file.stem}0"))
    guard.poll()
    assert (exits.count, machine.files()) == (0, [file])
    machine.kill(holder)
    guard.poll()
    await machine.until_released()
    assert [record for record in caplog.records if record.levelname != "INFO"] == []


async def test_guard_that_cannot_delete_the_file_does_not_act(machine, monkeypatch):
    machine.kill(await machine.holder())
    with monkeypatch.context() as patch:
        patch.setattr(proof, "delete", lambda path: False)
        assert not machine.finds_exit()
    assert machine.finds_exit()


MOUNTS = {
    "ramfs": "mount -t ramfs none guard",
    "overlayfs": "mount -t tmpfs none layers; mkdir layers/low layers/up layers/work; "
    "mount -t overlay -o lowerdir=layers/low,upperdir=layers/up,workdir=layers/work none guard",
    "read-only": "mount -t tmpfs -o ro none guard",
    "full": "mount -t tmpfs -o size=4k none guard; echo > guard/filler",
}


@pytest.mark.namespaces
@pytest.mark.parametrize("kind", MOUNTS)
async def test_unusable_mount_costs_a_member_one_warning_and_stops_a_sidecar(machine, kind):
    script = f'cd {machine.directory}; mkdir -p guard layers; {MOUNTS[kind]}; cd -; exec "$@"'
    prefix = ("unshare", "--mount", "sh", "-ec", script, "sh")
    holder = await machine.holder(prefix=prefix)
    assert holder.log().count("cannot use the guard directory") == 1
    if kind == "full":  # a sidecar writes nothing, and can still act for an earlier file
        return
    sidecar = machine.run("-m", "node", "crash-guard", prefix=prefix)
    assert machine.wait_end(sidecar) == 2
    assert "mount a volume" in sidecar.log()


def test_lock_that_a_mapping_does_not_keep_is_refused(local_tmp_path, monkeypatch):
    monkeypatch.setattr(proof, "_map_forever", lambda *_: None)
    with pytest.raises(OSError, match="does not keep a lock"):
        proof.check_directory(local_tmp_path)
    assert list(local_tmp_path.iterdir()) == []
