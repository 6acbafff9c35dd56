"""Real members of the latest release and of this tree exchange messages with an appended field."""

import contextlib
import json
import os
import subprocess
import sys

import pytest

from bench.harness.ports import free_ports
from node.network.transport.wire import DATA_VERSION_MAX
from tests.compat import release
from tests.support.rolling_upgrade import old_source  # noqa: F401 - a fixture


@pytest.mark.slow
def test_messages_and_replies_pass_in_both_directions(old_source):  # noqa: F811
    ports = free_ports(2)
    with contextlib.ExitStack() as stack:
        members = []
        for side, source, port in zip(
            ("old", "new"), (old_source, release.ROOT), ports, strict=True
        ):
            command = [
                "-m",
                "tests.node.network.remote.evolution_member",
                side,
                str(port),
                f"127.0.0.1:{ports[0]}",
            ]
            process = subprocess.Popen(
                [sys.executable, *command],
                env=os.environ | release.environment(source),
                stdout=subprocess.PIPE,
            )
            members.append(stack.enter_context(process))
            stack.callback(process.kill)
        old, new = (json.loads(member.stdout.readline()) for member in members)
    assert old == new == [DATA_VERSION_MAX, [True] * 21, []]
