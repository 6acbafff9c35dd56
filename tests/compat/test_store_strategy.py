"""A member of the latest release ignores the membership record, so it must not mix with `store`."""

import os
from unittest import mock

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from tests.compat import release
from tests.compat.test_rolling_upgrade import old_source

__all__ = ["old_source"]

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("strategy", "discovery", "code"),
    [
        pytest.param("witness-majority", "lease", 3, marks=pytest.mark.core),
        ("keep-majority", "seeds", 3),
        ("none", "seeds", 3),
        ("store", "seeds", 2),
    ],
)
def test_an_older_joiner_exits_and_names_the_setting(
    old_source, tmp_path, strategy, discovery, code
):
    def start(name, port, downing):
        flags = [f"--lease=sqlite://{tmp_path}/leases.db", f"--discovery={discovery}"]
        flags += [f"--downing={downing}", f"--state-dir={tmp_path / name}"]
        seeds = [first_port] if discovery == "seeds" else None
        return members.start(name, port=port, seeds=seeds, arguments=flags)

    first_port = free_port()
    with Members(tmp_path) as members:
        first = start("first", first_port, "store")
        members.host_of("counter")
        with mock.patch.dict(os.environ, release.environment(old_source)):
            joiner = start("joiner", free_port(), strategy)
        assert members.wait_end(joiner) == code
        assert "downing=store" in joiner.log().splitlines()[-1].replace("'", "")
        assert not joiner.seen("started")
        assert first.up_members() == {first.address}
        assert members.host_now("counter") is first
