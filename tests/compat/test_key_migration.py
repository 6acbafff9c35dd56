"""Members with per-node keys move to a cluster key and rotate it, under ask load."""

from __future__ import annotations

from collections import Counter

import pytest

from bench.harness.processes import Members
from node.network.transport.cluster_key import derive, fingerprints
from tests.compat.release import UNPROTECTED
from tests.node.network.zeromq.secure_stage import (
    NEW,
    OLD,
    key_directory,
    mount_secret,
    public_line,
    trust,
)
from tests.support.rolling_upgrade import Deployment, overlaps
from tests.support.rolling_upgrade import old_source as old_source  # the fixture


@pytest.mark.slow
def test_migration_and_rotation_fail_no_ask(old_source, tmp_path):
    with Members(tmp_path) as members:
        cluster = Deployment(members, old_source, [])
        ports = cluster.ports
        keys = {slot: key_directory(tmp_path / f"keys-{slot}", port=ports[slot]) for slot in ports}
        lines = [*map(public_line, keys.values())]
        lines += [f"{derive(OLD).pair.public.hex()} 127.0.0.1:{port}" for port in ports.values()]
        files = {slot: mount_secret(tmp_path / f"mount-{slot}", OLD) for slot in ports}

        def start(slot, version, *settings):
            if slot in cluster.running:
                cluster.stop(slot)
            paths = {"--keys": keys[slot], "--cluster-key": files[slot]}
            cluster.flags = [UNPROTECTED, *(f"{flag}={paths[flag]}" for flag in settings)]
            cluster.start(slot, version)
            if len(cluster.running) == len(ports):
                cluster.wait_for_answers()

        def update(slot, *secrets):
            mount_secret(files[slot].parent, *secrets)
            logged = f"fingerprints={fingerprints([*map(derive, secrets)])}\n"
            cluster.wait(f"{slot} reloads", lambda: logged in cluster.running[slot].log())
            cluster.wait_for_answers()

        for slot in "abc":
            trust(keys[slot], lines)
            start(slot, "old", "--keys")
        start("b", "new", "--keys", "--cluster-key")
        old, new = cluster.running["a"], cluster.running["b"]
        assert f"names={old.name}@{old.address}" in new.log()
        for slot in "ac":
            start(slot, "new", "--keys", "--cluster-key")
        for slot in "bac":
            start(slot, "new", "--cluster-key")
        for secrets in ((OLD, NEW), (NEW, OLD), (NEW,)):
            for slot in "abc":
                update(slot, *secrets)
        start("b", "new", "--cluster-key")  # its seed has never restarted with the new key
        for slot in "bac":
            cluster.stop(slot)

    assert cluster.named("failed") == []
    handled = Counter(each["request"] for each in cluster.named("handled"))
    assert handled == Counter(each["request"] for each in cluster.named("answered"))
    assert overlaps(cluster.events) == []
    assert sum(len(each.seen("founded")) for each in members.members) == 1
    assert not [each.name for each in members.members if OLD in each.log() or NEW in each.log()]
