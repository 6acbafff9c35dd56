"""A shortage of file descriptors is not taken for a fault of a store's files, nor remembered."""

import errno
import os
import subprocess
import sys
from unittest import mock

import pytest

from bench.harness.processes import ROOT
from lease import from_url
from lease.connections.credentials import TlsFiles
from lease.connections.postgresql_tls import tls_context
from lease.connections.shortages import check_descriptors
from tests.support.descriptors import free_descriptors, no_free_descriptor
from tests.support.servers.certificates import Authority


@pytest.fixture(scope="module")
def authorities(tmp_path_factory):
    return [Authority(tmp_path_factory.mktemp("ca"), name) for name in ("old", "new")]


def trusted_names(context):
    return [each["subject"][0][0][1] for each in context.get_ca_certs()]


def test_tls_files_that_changed_during_a_shortage_are_loaded_afterwards(authorities, tmp_path):
    old, new = (each.file.read_text() for each in authorities)
    (tmp_path / "ca").write_text(old)
    files = TlsFiles(tmp_path / "ca")
    (tmp_path / "ca").write_text(new + old)
    with no_free_descriptor():
        during = files.context()

    assert trusted_names(during) == ["old"]
    assert sorted(trusted_names(files.context())) == ["new", "old"]


@pytest.mark.parametrize("code", [errno.ENFILE, errno.ENOMEM], ids=errno.errorcode.get)
def test_tls_files_are_loaded_after_a_shortage_of_the_whole_machine(authorities, tmp_path, code):
    old, new = (each.file.read_text() for each in authorities)
    (tmp_path / "ca").write_text(old)
    files = TlsFiles(tmp_path / "ca")
    (tmp_path / "ca").write_text(new + old)
    with mock.patch.object(files, "_load", side_effect=OSError(code, os.strerror(code))):
        assert trusted_names(files.context()) == ["old"]

    assert sorted(trusted_names(files.context())) == ["new", "old"]


def test_a_failed_check_frees_the_descriptors_that_it_took():
    """A member repeats the check before it joins, and would take each one that becomes free."""
    with free_descriptors(1):
        with pytest.raises(OSError, match="Too many open files"):
            check_descriptors(2)

        check_descriptors(1)


def test_the_roots_of_the_system_are_loaded_after_a_shortage(authorities, monkeypatch):
    monkeypatch.setenv("SSL_CERT_FILE", str(authorities[0].file))
    with pytest.raises(OSError, match="Too many open files"), no_free_descriptor():
        tls_context("db", {"sslrootcert": "system"})

    assert trusted_names(tls_context("db", {"sslrootcert": "system"})) == ["old"]


@pytest.mark.parametrize(
    "url",
    [
        "postgresql://app@127.0.0.1:1/app?password_file={password}",
        "etcd://app@127.0.0.1:1?password_file={password}",
        "etcd://127.0.0.1:1?ca_file={ca}",
    ],
)
def test_a_shortage_does_not_make_a_url_invalid(url, authorities, tmp_path):
    """An invalid URL ends a member with an exit code after which its supervisor gives up."""
    (tmp_path / "password").write_text("secret")
    url = url.format(password=tmp_path / "password", ca=authorities[0].file)
    from_url(url)

    with pytest.raises(OSError, match="Too many open files"), no_free_descriptor():
        from_url(url)


@pytest.mark.core
@pytest.mark.slow
def test_the_first_host_name_is_encoded_without_a_free_descriptor():
    program = (
        "import lease.connections.resolver, tests.support.descriptors as it\n"
        "with it.no_free_descriptor(): 'db'.encode('idna')"
    )
    subprocess.run([sys.executable, "-c", program], cwd=ROOT, check=True, timeout=120)
