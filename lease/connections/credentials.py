"""Credential files that may be replaced while a store is open: secrets, certificates and CAs."""

from __future__ import annotations

import logging
import os
import ssl
from collections.abc import Iterable
from pathlib import Path

from lease.connections.shortages import is_shortage

log = logging.getLogger(__name__)

FilePath = str | os.PathLike[str]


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

    Raises OSError, which includes `ssl.SSLError`, if the files cannot be loaded.
    """

    def __init__(
        self,
        ca_file: FilePath | None = None,
        cert_file: FilePath | None = None,
        key_file: FilePath | None = None,
    ) -> None:
        self._files = (ca_file, cert_file, key_file)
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
        ca_file, cert_file, key_file = self._files
        context = ssl.create_default_context(cafile=None if ca_file is None else os.fspath(ca_file))
        # Verify as kubectl and etcdctl do. They accept an intermediate CA as the trust anchor, and
        # certificates without key identifiers, which Python rejects by default.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
        if cert_file is not None:
            # With no password given, OpenSSL would prompt on the terminal for an encrypted key.
            context.load_cert_chain(cert_file, key_file, password="")
        return context
