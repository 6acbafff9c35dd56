"""Logins at names with several addresses, and with each TLS mode."""

from __future__ import annotations

import asyncio
import os
import shutil
import socket
import ssl
import subprocess

import pytest

from lease import LeaseUnavailableError, from_url
from lease.connections import postgresql_client
from lease.connections.postgresql_tls import tls_context
from node import ActorSystem, Client
from node.control.discovery.lookup import recorded_members
from tests.node.network.zeromq.stage import on_both_loops
from tests.postgresql.relays import Relay
from tests.postgresql.requests import acquire
from tests.support.executors import run_with_full_executor
from tests.support.patience import NEVER_S
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


@pytest.fixture
def patient_url(url, monkeypatch):
    """No login times out within the test."""
    monkeypatch.setattr(postgresql_client, "HEAD_START_MAX_S", 0.05)
    return f"{url}&connect_timeout={NEVER_S:.0f}"


@pytest.mark.linux("listens on 127.0.0.2")
async def test_silent_address_hides_no_other_and_the_name_is_verified(
    server, patient_url, open_store, monkeypatch
):
    async def resolve(host, port, **_):
        return [(socket.AF_INET, 1, 6, "", (f"127.0.0.{last}", port)) for last in (2, 3, 1)]

    monkeypatch.setattr(asyncio.get_running_loop(), "getaddrinfo", resolve)
    url = f"{patient_url}&sslmode=verify-full&sslrootcert={server.folder}/server.crt"
    with socket.create_server(("127.0.0.2", server.port)):
        assert await asyncio.wait_for(acquire(open_store(f"{url}&host=localhost")), PATIENCE_S)
    with pytest.raises(LeaseUnavailableError, match=r"not valid for 'other\.test'"):
        await open_store(f"{url}&host=other.test").read("job")


async def test_first_lookup_of_a_client_does_not_wait_for_a_silent_host(server, patient_url):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        url = f"{patient_url}&host=127.0.0.1,127.0.0.1&port={silent.getsockname()[1]},{server.port}"
        assert await asyncio.wait_for(recorded_members(url, "shop"), PATIENCE_S) == ()
        async with (
            ActorSystem(port=0, store=patient_url, cluster_name="tenure"),
            Client(store=url, connect_timeout_s=PATIENCE_S),
        ):
            pass  # the client opens only once a member has replied


async def test_member_awaits_a_slow_first_host_even_beside_a_client(
    server, patient_url, open_store
):
    """The second host could be a former primary."""
    async with Relay(server.port) as slow, Relay(server.port) as second:
        url = f"{patient_url}&host=127.0.0.1,127.0.0.1&port={slow.port},{second.port}"
        slow.gate.clear()
        request = asyncio.create_task(acquire(open_store(url)))
        assert await asyncio.wait_for(recorded_members(url, "shop"), PATIENCE_S) == ()
        slow.gate.set()
        assert await request
        assert len(second.writers) == 2  # both ends of the client's connection


@on_both_loops
async def test_certificate_must_name_the_host_of_the_url(server, url):
    url += f"&sslmode=verify-full&sslrootcert={server.folder}/server.crt"
    named, numbered = from_url(f"{url}&host=localhost"), from_url(url)
    try:
        assert await named.read("job") is None
        with pytest.raises(LeaseUnavailableError, match="mismatch"):
            await numbered.read("job")
    finally:
        await named.close()
        await numbered.close()


@pytest.fixture
def revoked(server, tmp_path):
    """Give the server a revoked certificate, and return the files of its issuer and the list.

    It needs an issuer, because OpenSSL 3.6 looks up no self-signed certificate in the list.
    """
    own, crl = server.folder / "server.crt", tmp_path / ".postgresql/root.crl"
    crl.parent.mkdir()
    (tmp_path / "index").touch()
    (tmp_path / "ca.cnf").write_text("[ca]\ndefault_ca=ca\ndatabase=index\ndefault_md=sha256\n")
    ca = "ca -config ca.cnf -cert ca.crt -keyfile ca.key"
    for step in (
        "req -x509 -newkey ed25519 -nodes -subj /CN=ca -keyout ca.key -out ca.crt "
        "-addext keyUsage=keyCertSign,cRLSign",
        f"req -key {own.with_suffix('.key')} -CA ca.crt -CAkey ca.key -subj /CN=localhost "
        "-addext subjectAltName=DNS:localhost -addext basicConstraints=CA:FALSE -out issued.crt",
        f"{ca} -revoke issued.crt",
        f"{ca} -gencrl -crldays 1 -out {crl}",
    ):
        subprocess.check_call(["openssl", *step.split()], cwd=tmp_path, timeout=PATIENCE_S)
    original = own.read_bytes()
    own.write_bytes((tmp_path / "issued.crt").read_bytes())
    server.restart()
    yield tmp_path / "ca.crt", crl
    own.write_bytes(original)
    server.restart()


async def test_revoked_certificate_is_refused(revoked, url, open_store, monkeypatch, tmp_path):
    issuer, crl = revoked
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("SSL_CERT_FILE", str(issuer))
    url += "&host=localhost&sslmode=verify-full&sslrootcert="
    for roots in (issuer, f"system&sslcrl={crl}"):
        with pytest.raises(LeaseUnavailableError, match="certificate revoked"):
            await open_store(f"{url}{roots}").read("job")
    # The files in the home directory belong to its own root.crt.
    assert await open_store(f"{url}system").read("job") is None


def test_system_roots_keep_the_defaults_of_python(monkeypatch, tmp_path, schema):
    monkeypatch.setenv("SSLKEYLOGFILE", str(tmp_path / "keys"))
    context, default = tls_context(schema, {"sslrootcert": "system"}), ssl.create_default_context()
    for name in ("verify_flags", "verify_mode", "check_hostname", "options", "keylog_filename"):
        assert getattr(context, name) == getattr(default, name), name


async def test_allow_tries_tls_after_a_proxy_has_closed_the_plain_connection(
    server, url, open_store
):
    async with Relay(server.port) as proxy:
        proxy.refusals = 1
        assert await open_store(f"{url}&port={proxy.port}&sslmode=allow").read("job") is None


@pytest.mark.parametrize(
    ("mode", "has_tls"), [("disable", "f"), ("allow", "f"), ("prefer", "t"), ("require", "t")]
)
async def test_sslmode_decides_about_encryption(url, schema, sql, open_store, mode, has_tls):
    await open_store(f"{url}&sslmode={mode}&application_name={schema}").read("job")
    query = "SELECT ssl FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) WHERE application_name"
    assert sql(f"{query} = '{schema}'") == [has_tls]


async def test_required_tls_never_falls_back(server, url, pooled_url, open_store):
    assert await open_store(f"{pooled_url}&sslmode=prefer").read("job") is None
    for refused, reason in (
        (f"{pooled_url}&sslmode=require", "rejected SSL"),
        (f"{url}&sslmode=require&sslrootcert={server.folder}/client.crt", "verify failed"),
    ):
        with pytest.raises(LeaseUnavailableError, match=reason):
            await open_store(refused).read("job")


@pytest.mark.parametrize("source", ["system", "path", "home"])
async def test_roots_are_loaded_again_only_when_they_change(
    server, url, open_store, monkeypatch, tmp_path, source
):
    roots, loads = tmp_path / ".postgresql/root.crt", []
    roots.parent.mkdir()
    shutil.copy(server.folder / "client.crt", roots)
    monkeypatch.setenv("SSL_CERT_FILE", str(roots))
    monkeypatch.setenv("HOME", str(tmp_path))
    method = "load_default_certs" if source == "system" else "load_verify_locations"
    load = getattr(ssl.SSLContext, method)
    monkeypatch.setattr(ssl.SSLContext, method, lambda *a, **k: loads.append(load(*a, **k)))
    named = {"system": "&sslrootcert=system", "path": f"&sslrootcert={roots}", "home": ""}[source]
    store = open_store(f"{url}&host=localhost&sslmode=verify-full{named}")
    for _ in range(3):
        with pytest.raises(LeaseUnavailableError, match="verify failed"):
            await store.read("job")
    shutil.copy(server.folder / "server.crt", roots)
    assert await store.read("job") is None
    assert len(loads) == 2


async def test_closed_home_directory_is_no_error(url, open_store, monkeypatch, tmp_path):
    await open_store(url).read("job")  # imports the modules, which another user may not read
    home, user = tmp_path / "home", os.geteuid()
    home.mkdir(0)
    monkeypatch.setenv("HOME", str(home))
    os.seteuid(user or 65534)
    try:
        for mode in ("prefer", "require"):
            assert await open_store(f"{url}&sslmode={mode}").read("job") is None
        with pytest.raises(LeaseUnavailableError, match="add sslrootcert"):
            await open_store(f"{url}&sslmode=verify-full").read("job")
    finally:
        os.seteuid(user)
        home.rmdir()


def test_slow_threads_do_not_delay_a_login_by_name(patient_url):
    async def log_in():
        store = from_url(f"{patient_url}&host=localhost")
        try:
            return await acquire(store)
        finally:
            await store.close()

    assert run_with_full_executor(log_in())
