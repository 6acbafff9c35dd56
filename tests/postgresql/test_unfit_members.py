"""A real server refuses the role of one member, beside a member of the latest release."""

import contextlib
import os
import subprocess
import sys

import pytest

from tests.compat import release
from tests.support.servers.postgresql import PASSWORD

pytestmark = pytest.mark.postgresql


@pytest.mark.parametrize(
    "change", ["VALID UNTIL '2000-01-01'", "SET default_transaction_read_only = on"]
)
def test_a_singleton_moves_to_an_older_member(server, schema, tmp_path, change):
    server.ask(f"CREATE ROLE {schema} LOGIN PASSWORD $${PASSWORD}$$ IN ROLE app")
    server.ask(f"ALTER ROLE {schema} SET role = app")
    with contextlib.ExitStack() as stack:

        def start(source, user, *seed):
            url = server.url(f"schema={schema}", user=user)
            process = subprocess.Popen(
                [sys.executable, "-m", "tests.compat.stand_in_app", url, "counter", *seed],
                env=os.environ | release.environment(source),
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                text=True,
            )
            stack.enter_context(process)
            stack.callback(process.kill)
            return process, process.stdout.readline().strip()

        host, seed = start(release.ROOT, schema)
        old, _ = start(release.extract(tmp_path, release.LATEST), "app", seed)
        start(release.ROOT, "app", seed)
        server.ask(f"ALTER ROLE {schema} {change}")
        sessions = f"pg_stat_activity WHERE usename = '{schema}'"
        server.ask(f"SELECT pg_terminate_backend(pid, 60000) FROM {sessions}")
        print("counter during", file=host.stdin, flush=True)
        assert host.stdout.readline().split() == ["2", str(old.pid)]
