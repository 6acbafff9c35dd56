"""What psql accepts reaches the same session, or is refused with the reason."""

from __future__ import annotations

import asyncio
import subprocess

import pytest

from lease.connections.postgresql_dsn import parse_dsn
from node.errors import SettingsError
from node.management.checklist.postgresql import session
from node.settings.model import Settings
from tests.support.servers.postgresql import find_programs
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.postgresql, pytest.mark.core]

SESSION = """SELECT concat_ws(' ', session_user, current_database(), inet_client_addr(), ssl)
FROM pg_stat_ssl WHERE pid = pg_backend_pid()"""
URL = "postgresql://{user}:{password}@localhost:{port}/app"
KEYWORDS = "host=localhost port = {port} user={user} dbname='app' password='{password}'"


@pytest.mark.parametrize(
    ("form", "password", "refusal"),
    [
        (URL, "Zq?Xw", None),
        (URL + "?sslmode=disable", "?Zq=X&w#:?", None),
        (URL, "12?34", None),
        (URL, "Zq?host=Xw", None),
        (URL + "?requiressl=1&connect_timeout=60\n", "ZqXw", None),
        (URL + "?sslmode=require&channel_binding=require", "Zq?Xw", "channel_binding"),
        (URL + "?sslcompression=0&sslsni=1&sslmode=disable", "ZqXw", "sslcompression.*sslsni"),
        (URL + "?hostaddr=127.0.0.1&ssl_min_protocol_version=TLSv1", "ZqXw", "hostaddr"),
        (URL + "?target_session_attrs=prefer-standby", "ZqXw", "target_session_attrs"),
        (KEYWORDS + " sslmode=disable\n", "Zq X:w@/?", "keyword form"),
        (KEYWORDS + " channel_binding=require", "app", "keyword form"),
        ("host={folder} port={port} user={user} dbname=app", "ZqXw", "keyword form"),
    ],
)
async def test_form_reaches_the_session_of_psql(
    server, schema, sql, monkeypatch, form, password, refusal
):
    monkeypatch.setenv("SSL_CERT_FILE", f"{server.folder}/server.crt")
    sql(f"CREATE ROLE {schema} LOGIN PASSWORD :'it'", it=password)
    text = form.format(user=schema, password=password, port=server.port, folder=server.folder)
    command = [find_programs() / "psql", "-XAtwc", SESSION, text]
    expected = await asyncio.to_thread(subprocess.check_output, command, timeout=PATIENCE_S)
    if refusal:
        with pytest.raises(SettingsError, match=refusal) as caught:
            Settings(store=text)
        assert "Zq" not in str(caught.value)
        return
    async with session(parse_dsn(Settings(store=text).journal)) as opened:
        assert (await opened.rows(SESSION))[0][0] == expected.decode().strip()
