"""While a migration is deployed, each caller gets a state in the form that its own code has."""

import contextlib
import json
import os
import subprocess
import sys

import pytest

from tests.compat import release

pytestmark = pytest.mark.slow

OLD, NEW = {"price": 19.99, "amount": 2}, {"cents": 1999, "amount": 200}


@pytest.fixture
def start(tmp_path):
    """Start the application's `version` on `this` release or the `latest` one."""
    sources = {"this": release.ROOT, "latest": release.extract(tmp_path, release.LATEST)}
    with contextlib.ExitStack() as stack:

        def run(source, version, kind, *arguments):
            journal = [f"sqlite:///{tmp_path}/journal.db"] * (kind == "member")
            process = subprocess.Popen(
                [sys.executable, "-m", "tests.compat.replies_app", kind, *journal, *arguments],
                env=os.environ | release.environment(sources[source]) | {"APP_VERSION": version},
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                text=True,
            )
            stack.enter_context(process)
            stack.callback(process.kill)
            return (line.strip() for line in process.stdout)

        yield run


@pytest.mark.parametrize("source", [pytest.param("latest", marks=pytest.mark.core), "this"])
def test_members_and_clients_read_the_replies_of_an_old_host(start, source):
    old = next(start(source, "old", "member"))
    lines = start("this", "new", "member", old)
    new = next(lines)
    assert json.loads(next(lines)) == [1999, 200]
    assert json.loads(next(start(source, "old", "client", new))) == OLD
    for gateway in (old, new):
        assert json.loads(next(start("this", "new", "client", gateway))) == NEW


def test_an_erasure_ends_the_subscription_of_an_older_client(start):
    member = next(start("this", "old", "member"))
    assert json.loads(next(start("latest", "old", "viewer", member))) == [1, "gap", 2, "gap"]
