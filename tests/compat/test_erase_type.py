"""`tenure journal erase-type` on SQLite, beside a member of the latest release."""

import json
import signal

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from node import BlockingClient
from node.cli import main
from node.cli.admin import Connection
from tests.compat import release
from tests.compat.euros import Euros
from tests.support.waiting import PATIENCE_S


@pytest.mark.slow
@pytest.mark.core
def test_a_type_is_erased_only_after_the_old_member_has_dropped_it(tmp_path, monkeypatch, capsys):
    def start(name, source, app, seeds):
        with monkeypatch.context() as patch:
            for variable in release.environment(source).items():
                patch.setenv(*variable)
            flags = [*journal, "--http-token-file", str(token), release.UNPROTECTED]
            port = free_port()
            return group.start(name, port=port, seeds=seeds, app=app, http=True, arguments=flags)

    def erase(member, code):
        flags = ["--http", member.http, "--token-file", str(token), "--yes"]
        assert main(["journal", "erase-type", "compat-tenant", *flags, *journal]) == code
        return "".join(capsys.readouterr())

    def events():
        assert main(["journal", "streams", "compat-tenant", *journal]) == 0
        return json.loads(capsys.readouterr().out)["events"]

    released = release.extract(tmp_path / "release", release.LATEST)
    journal = ["--journal", f"sqlite://{tmp_path}/j.db"]
    token = tmp_path / "token"
    token.write_text("0123456789abcdef" * 4)
    with Members(tmp_path) as group:
        new = start("new", release.ROOT, None, ())
        host = start("host", released, "tests.compat.euros", [new.port])
        group.wait_all_up([new, host])
        patience = {"ask_timeout_s": PATIENCE_S, "connect_timeout_s": PATIENCE_S}
        with BlockingClient(seeds=[host.address], **patience) as client:
            client.entities(Euros)["ann"].pay()
        assert f"still hosted by {host.address}" in erase(new, 1)
        assert f"still hosted by {host.address}" in erase(host, 1)
        assert main(["journal", "erase", "compat-tenant", "--yes", *journal]) == 66
        assert "erase-type" in capsys.readouterr().err
        assert events()
        idle = start("idle", released, None, [new.port])
        group.wait_all_up([new, host, idle])
        host.signal(signal.SIGTERM)
        group.wait_end(host)
        view = Connection("127.0.0.1", int(new.http.partition(":")[2]), PATIENCE_S).cluster
        group.wait("the host is removed", lambda: len(view()["members"]) == 2)
        assert '"streams": 1,' in erase(new, 0)
        assert not events()
