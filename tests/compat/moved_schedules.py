"""Check jobs and schedules through a mixed cluster, a rollback and a rename."""

import os
from unittest import mock

from bench.harness.ports import free_ports
from bench.harness.processes import Members
from node.cli.entry import main
from tests.compat import release, schedules_app
from tests.compat.schedules_app import COUNT
from tests.conftest import loop_name
from tests.support.waiting import PATIENCE_S


def check_schedules(journal, directory, capsys):
    old = release.extract(directory / "release", release.LATEST)
    token, opened, billed = (directory / name for name in ("token", "opened", "billed"))
    token.write_text("sesame")

    def start(name, source, port, *, seeds=(), key="nightly", opens=False):
        variables = {"SCHEDULE": key, "BILLED": str(billed), "OPENED": str(opened) if opens else ""}
        flags = ["--journal", journal, "--http-token-file", str(token), release.UNPROTECTED]
        app = f"{schedules_app.__name__}:setup"
        with mock.patch.dict(os.environ, release.environment(source) | variables):
            return members.start(name, port=port, seeds=seeds, app=app, http=True, arguments=flags)

    def stop(member):
        member.process.terminate()
        member.process.wait(PATIENCE_S)

    def work(member, action, *arguments):
        capsys.readouterr()
        flags = ["--http", member.http, "--token-file", str(token)]
        code = main(["work", action, "compat-scheduled", *arguments, *flags])
        return code, "".join(capsys.readouterr())

    def wait_for_all(member, *arguments, count=COUNT):
        def has_all():
            found, text = work(member, "list", *arguments)
            return (found, text.count("compat-scheduled/")) == (0, count)

        members.wait(f"{member.name} lists all for {arguments}", has_all, PATIENCE_S)

    with Members(directory, loop=loop_name()) as members:
        members.poll_s = 0.2
        ports = free_ports(4)
        first = start("old", old, ports[0], opens=True)
        members.wait("the release has stored its work", opened.exists, PATIENCE_S)
        second = start("new", release.ROOT, ports[1], seeds=ports[:1], opens=True)
        members.wait_all_up([first, second])
        for member in (first, second):
            wait_for_all(member, "--status", "waiting")
            wait_for_all(member, "--schedule", "tick", count=0)  # a handler has set it
            wait_for_all(member, "--schedule", "nightly", count=COUNT - 1)  # "0" keeps running
            with mock.patch("node.cli.work.LIMIT_MAX", 2):
                wait_for_all(member, "--status", "waiting", "--limit", "all")
        opened.unlink()
        stop(first)
        members.wait("this version has marked the schedules", opened.exists, PATIENCE_S)
        stop(second)

        billed.unlink(missing_ok=True)
        chimes = directory / "chimes"
        chimes.write_text("")
        rolled_back = start("rollback", old, ports[2])
        members.wait("the release runs a marked schedule", billed.exists, PATIENCE_S)
        members.wait(
            "the release continues a marked cron schedule",
            lambda: len(set(chimes.read_text().split())) > 1,
            PATIENCE_S,
        )
        stop(rolled_back)
        assert "parked" not in rolled_back.log()

        renamed = start("renamed", release.ROOT, ports[3], key="billing")
        members.wait_all_up([renamed])
        wait_for_all(renamed, "--status", "waiting")
        code, text = work(renamed, "cancel", "--schedule", "nightly", "--all")
        assert (code, f"{COUNT} done" in text) == (0, True), text
        assert renamed.log().count("pre_start no longer sets") == 1
        assert "no such work" in work(renamed, "list", "--schedule", "nightly")[1]
