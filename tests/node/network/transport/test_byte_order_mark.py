"""Key, token and password files mean the same when a Windows tool has saved them."""

import os

from lease.connections.postgresql_dsn import parse_dsn
from node.management.auth import read_token
from node.network.transport import keys
from node.network.transport.client_key import ClientKey, write_client_key
from node.network.transport.cluster_key import ClusterKey, generate_file


def save(path, text=None):
    text = path.read_text() if text is None else text
    path.write_bytes(text.replace("\n", "\r\n").encode("utf-8-sig"))
    path.chmod(0o600)
    return path


def test_cluster_key_and_client_key(tmp_path):
    cluster, client = tmp_path / "cluster.key", tmp_path / "client.key"
    write_client_key(client, [generate_file(cluster)])
    before = ClusterKey(cluster).keys, ClientKey(client).keys
    assert (ClusterKey(save(cluster)).keys, ClientKey(save(client)).keys) == before


def test_key_directory(tmp_path):
    keys.generate(tmp_path / "keys", address="127.0.0.1:1")
    before = keys.KeyDirectory(tmp_path / "keys")
    for path in (tmp_path / "keys").iterdir():
        save(path)
    after = keys.KeyDirectory(tmp_path / "keys")
    assert (after.pair, after.trusted) == (before.pair, before.trusted)


def test_http_token(tmp_path):
    assert read_token("http_token_file", str(save(tmp_path / "token", "sesame\n"))) == "sesame"


def test_postgresql_files(tmp_path, monkeypatch):
    services = save(tmp_path / "services", "[shop]\nhost=db\ndbname=shop\nuser=app\n")
    monkeypatch.setattr(os, "environ", {"PGSERVICEFILE": str(services)})
    passfile = save(tmp_path / "pgpass", "db:5432:shop:app:sesame\n")
    password_file = save(tmp_path / "password", "sesame\n")
    for parameter in (f"passfile={passfile}", f"password_file={password_file}"):
        dsn = parse_dsn(f"postgresql://?service=shop&{parameter}")
        assert dsn.password("db", 5432) == "sesame"
