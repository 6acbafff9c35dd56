"""Credential files that may be replaced while a store is open: secrets, certificates and CAs."""

import contextlib
import logging
import os
import ssl
from collections.abc import Iterable, Iterator
from pathlib import Path

from lease.connections.shortages import is_shortage

log = logging.getLogger(__name__)

FilePath = str | os.PathLike[str]
Pem = FilePath | bytes
"""A file, or the content that it would have."""


def fingerprint(files: Iterable[FilePath | None]) -> tuple[object, ...]:
    """Return a value that changes when one of `files` is rewritten, replaced or removed."""
    found: list[object] = []
    for file in files:
        if file is not None:
            try:
                status = os.stat(file)
                found.append((status.st_ino, status.st_size, status.st_ctime_ns))
            except OSError:
                found.append(None)
    return tuple(found)


class SecretFile:
    """A password or token in a file."""

    def __init__(self, path: FilePath) -> None:
        self.path = Path(path)

    def read(self) -> str:
        """Return the current content without surrounding whitespace. Raises OSError."""
        try:
            return self.path.read_text("utf-8-sig").strip()
        except UnicodeError:
            raise OSError(f"{self.path} is not UTF-8 text") from None


class TlsFiles:
    """A client TLS context that follows its files. Without `ca_file` it trusts the system's CAs.

    Content that is passed as bytes never reaches a disk. Raises OSError, which includes
    `ssl.SSLError`, if the files cannot be loaded.
    """

    def __init__(
        self,
        ca_file: Pem | None = None,
        cert_file: Pem | None = None,
        key_file: Pem | None = None,
    ) -> None:
        self._sources = (ca_file, cert_file, key_file)
        self._files = [each for each in self._sources if not isinstance(each, bytes)]
        self._fingerprint = fingerprint(self._files)
        self._context = self._load()

    def context(self) -> ssl.SSLContext:
        """Return the context for the files as they are now.

        The previous context stays in use while the files cannot be loaded, for example after a
        certificate was replaced and before its key is.
        """
        current = fingerprint(self._files)
        if current != self._fingerprint:
            self._fingerprint = current
            try:
                self._context = self._load()
            except OSError as error:
                if is_shortage(error):
                    self._fingerprint = ()  # the next call loads them again
                files = [str(file) for file in self._files if file is not None]
                log.warning(
                    "cannot load the changed TLS files; the previous ones stay in use",
                    extra={"files": files, "error": str(error)},
                )
        return self._context

    def _load(self) -> ssl.SSLContext:
        ca, certificate, key = self._sources
        if isinstance(ca, bytes):
            context = ssl.create_default_context(cadata=ca.decode("ascii", "ignore"))
        else:
            context = ssl.create_default_context(cafile=None if ca is None else os.fspath(ca))
        # Verify as kubectl and etcdctl do. They accept an intermediate CA as the trust anchor, and
        # certificates without key identifiers, which Python rejects by default.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
        if certificate is not None:
            with _path_of(certificate) as cert_file, _path_of(key or certificate) as key_file:
                # With no password given, OpenSSL would prompt on the terminal for an encrypted key.
                context.load_cert_chain(cert_file, key_file, password="")
        return context


@contextlib.contextmanager
def _path_of(source: Pem) -> Iterator[FilePath]:
    """Yield a path that can be read once, because `ssl` takes a key only from a path."""
    if not isinstance(source, bytes):
        yield source
        return
    read_end, write_end = os.pipe()
    with open(read_end, "rb", buffering=0):
        with open(write_end, "wb", buffering=0) as pipe:
            os.set_blocking(write_end, False)
            if pipe.write(source) != len(source):
                raise OSError("the embedded certificate or key is too large: put it in a file")
        yield f"/dev/fd/{read_end}"
