"""Stores connect, and verify host names, when a library replaces `ssl.SSLContext`."""

import subprocess
import sys

import pytest

from bench.harness.processes import clean_environment
from tests.lease.etcd_servers import started
from tests.support.servers.postgresql import Postgresql

pytestmark = [
    pytest.mark.core,
    pytest.mark.dev_extra,
    pytest.mark.parametrize("library", ["gevent", "truststore"]),
    pytest.mark.parametrize("moment", ["before the import", "after the first use"]),
]

PROGRAM = """
import sys
library, moment, right_url, wrong_url = sys.argv[1:]

def replace():
    if library == "gevent":
        import gevent.monkey
        gevent.monkey.patch_ssl()
    else:
        import truststore
        truststore.inject_into_ssl()

if moment == "before the import":
    replace()

import asyncio, uvloop
from lease import LeaseUnavailableError, from_url

async def read(store):
    try:
        for _ in range(10):  # a request may time out on a busy machine
            try:
                return await store.read("job")
            except LeaseUnavailableError as error:
                reason = str(error)
                if "certificate" in reason:
                    break
        return reason
    finally:
        await store.close()

runs = [(run, from_url(right_url), from_url(wrong_url)) for run in (asyncio.run, uvloop.run)]
if moment == "after the first use":
    asyncio.run(read(from_url(right_url)))
    replace()
for run, right, wrong in runs:
    assert (reason := run(read(right))) is None, reason
    assert "certificate is not valid for" in str(reason := run(read(wrong))), reason
"""


def check(*arguments):
    command = [sys.executable, "-c", PROGRAM, *arguments]
    done = subprocess.run(command, capture_output=True, text=True, env=clean_environment())
    assert done.returncode == 0, done.stderr


@pytest.fixture(scope="module")
def server():
    with Postgresql(tcp=True) as running:
        yield running


@pytest.fixture(scope="module")
def etcd(tmp_path_factory):
    with started(tmp_path_factory.mktemp("etcd")) as cluster:
        yield cluster


@pytest.mark.postgresql
def test_postgresql(server, library, moment):
    url = server.url(f"sslmode=verify-full&sslrootcert={server.folder}/server.crt")
    check(library, moment, f"{url}&host=localhost", url)


@pytest.mark.etcd
def test_etcd(etcd, library, moment):
    """The Kubernetes store connects through the same `HttpPool`."""
    check(library, moment, etcd.store_url, etcd.store_url.replace("127.0.0.1", "localhost"))
