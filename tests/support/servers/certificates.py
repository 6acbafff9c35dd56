"""Throwaway certificate authorities and certificates, made with the openssl program."""

from __future__ import annotations

import subprocess
from pathlib import Path

SERVER_NAME = "server.test"
"""A name in every certificate. It never resolves; only the tests' proxy knows it."""


class Authority:
    """A CA in `folder`. With `key_ids=False` its certificates look like those of old clusters."""

    def __init__(self, folder: Path, name: str = "ca", *, key_ids: bool = True) -> None:
        self._folder = folder
        self._ids = "" if key_ids else "subjectKeyIdentifier=none\nauthorityKeyIdentifier=none\n"
        extensions = "basicConstraints=critical,CA:TRUE\nkeyUsage=critical,keyCertSign\n"
        self.file, self._key = self._make(
            name, f"/CN={name}", extensions, "-signkey", folder / f"{name}.key"
        )

    def issue(
        self, name: str, subject: str, address: str = "127.0.0.1", *others: str
    ) -> tuple[Path, Path]:
        """Write NAME.crt and NAME.key, valid for a server at these addresses and for a client."""
        addresses = ",".join(f"IP:{each}" for each in (address, *others))
        extensions = (
            f"subjectAltName={addresses},DNS:{SERVER_NAME}\n"
            "extendedKeyUsage=serverAuth,clientAuth\n"
        )
        signer = ("-CA", self.file, "-CAkey", self._key, "-CAcreateserial")
        return self._make(name, subject, extensions, *signer)

    def _make(self, name: str, subject: str, extensions: str, *signer: object) -> tuple[Path, Path]:
        crt, key, csr, ext = (
            self._folder / f"{name}.{end}" for end in ("crt", "key", "csr", "ext")
        )
        ext.write_text(extensions + self._ids)
        curve = ("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256")
        openssl("req", *curve, "-nodes", "-subj", subject, "-keyout", key, "-out", csr)
        openssl("x509", "-req", "-in", csr, "-days", "2", "-extfile", ext, "-out", crt, *signer)
        return crt, key


def openssl(*arguments: object) -> None:
    subprocess.run(["openssl", *map(str, arguments)], check=True, capture_output=True, timeout=60)
