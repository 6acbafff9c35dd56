"""Check `tenure work` against real members, on either kind of journal."""

import json

from bench.harness.ports import free_ports
from bench.harness.processes import Members
from node.cli.entry import main
from tests.conftest import loop_name
from tests.processes import work_app
from tests.support.waiting import PATIENCE_S


def start_members(members, journal):
    """Start two members, and return the one that serves HTTP. The token is "sesame"."""
    (members.directory / "token").write_text("sesame")
    flags = ["--journal", journal, "--http-token-file", str(members.directory / "token")]
    ports, app = free_ports(2), f"{work_app.__name__}:setup"
    started = [
        members.start(name, port=port, seeds=ports[:1], app=app, http=name == "b", arguments=flags)
        for name, port in zip("ab", ports, strict=True)
    ]
    members.wait_all_up(started)
    return started[1]


def check_commands(journal, directory, capsys):
    def work(*arguments):
        flags = ["--http", server.http, "--token-file", str(directory / "token")]
        capsys.readouterr()
        return main(["work", *arguments, *flags]), capsys.readouterr().out

    def listed(*states):
        def found():
            code, text = work("list", "--json", "--long-s", "0")
            rows = sorted(map(json.loads, text.splitlines()), key=lambda row: row["status"])
            seen = [(row["status"], row["failures"], bool(row["member"])) for row in rows]
            return code == 0 and seen == list(states) and [*rows, None]

        return members.wait(f"the list has {states}", found, PATIENCE_S)[:-1]

    with Members(directory, loop=loop_name()) as members:
        members.poll_s = 0.2
        server = start_members(members, journal)
        resting, hanging = listed(("failing", 1, False), ("running", 0, True))
        assert resting["name"] == f"hook/{work_app.RESTING}"
        assert "in Hook.call" in work("list", "--long-s", "0")[1]
        assert work("retry", resting["name"], resting["item"])[0] == 0
        assert work("cancel", hanging["name"], hanging["item"])[0] == 0
        listed(("failing", 2, False))
        assert work("discard", resting["name"], resting["item"])[0] == 0
        assert work("discard", resting["name"], resting["item"])[0] == 66
        listed()
        logs = "".join(member.log() for member in members.members)
        assert logs.count("an operator has changed stored work") == 3
