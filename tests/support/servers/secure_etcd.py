"""A real etcd with TLS, client certificates and a user who may use only the prefix `tenure/`."""

from __future__ import annotations

import json
import ssl
import urllib.request
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from bench.harness.etcd import EtcdCluster
from lease.etcd_client import text
from tests.support.servers.certificates import Authority, openssl

PASSWORD = "password-of-app"


class SecureEtcd(EtcdCluster):
    """Authentication stays off until `enable_auth`. `jwt` selects JWT instead of simple tokens."""

    def __init__(
        self, folder: Path, size: int = 1, options: Sequence[str] = (), *, jwt: bool = False
    ) -> None:
        self.folder = folder
        self.password_file = folder / "password"
        self.password_file.write_text(f"{PASSWORD}\n")
        self._tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self._auth_enabled = False
        self.replace_certificates()
        options = [
            *options,
            "--client-cert-auth",
            f"--trusted-ca-file={self.authority.file}",
            f"--cert-file={folder / 'etcd.crt'}",
            f"--key-file={folder / 'etcd.key'}",
        ]
        if jwt:
            openssl("genrsa", "-out", folder / "jwt.key", "2048")
            options.append(f"--auth-token=jwt,priv-key={folder / 'jwt.key'},sign-method=RS256")
        super().__init__(folder, size, options, tls=self._tls)

    def replace_certificates(self) -> None:
        """Overwrite the CA and all certificates. A running server needs a restart."""
        self.authority = Authority(self.folder, key_ids=False)
        self.authority.issue("etcd", "/CN=etcd")
        self.cert_file, self.key_file = self.authority.issue("client", "/O=app")
        self._tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self._tls.load_verify_locations(self.authority.file)
        self._tls.load_cert_chain(self.cert_file, self.key_file)
        for server in getattr(self, "servers", ()):
            server.tls = self._tls

    def add_users(self) -> None:
        permission = {"permType": "READWRITE", "key": text("tenure/"), "range_end": text("tenure0")}
        self.call("auth/user/add", name="root", password="root")
        self.call("auth/user/grant", user="root", role="root")
        self.call("auth/role/add", name="app")
        self.call("auth/role/grant", name="app", perm=permission)
        self.call("auth/user/add", name="app", password=PASSWORD)
        self.call("auth/user/grant", user="app", role="app")

    def enable_auth(self, enabled: bool = True) -> None:
        self.call("auth/enable" if enabled else "auth/disable")
        self._auth_enabled = enabled

    def call(self, path: str, **body: Any) -> Any:
        """Send one request as root."""
        headers = {}
        if self._auth_enabled:
            login = self._post("auth/authenticate", {"name": "root", "password": "root"}, {})
            headers["Authorization"] = login["token"]
        return self._post(path, body, headers)

    def _post(self, path: str, body: Any, headers: dict[str, str]) -> Any:
        url = f"{self.servers[0].url}/v3/{path}"
        request = urllib.request.Request(url, json.dumps(body).encode(), headers)
        with urllib.request.urlopen(request, timeout=20.0, context=self._tls) as reply:
            return json.loads(reply.read())

    @property
    def store_url(self) -> str:
        return (
            super().store_url.replace("//", "//app@")
            + f"?password_file={self.password_file}&ca_file={self.authority.file}"
            + f"&cert_file={self.cert_file}&key_file={self.key_file}"
        )
