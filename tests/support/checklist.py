"""Run `tenure check` in the test's process."""

import json

from node.cli import main


def check(capsys, *flags):
    """Return the rows by name. The exit code must agree with them."""
    capsys.readouterr()
    code = main(["check", "--json", *map(str, flags)])
    rows = json.loads(capsys.readouterr().out)
    assert code == any(row["status"] == "failed" for row in rows)
    return {row["check"]: row for row in rows}


def check_store(capsys, url, *flags):
    """Check a member that has everything in one store on a server, which needs a name."""
    return check(capsys, "--store", url, "--cluster-name", "tenure", *flags)


def shows(row, status, text):
    """Return whether a row has this status, and this text in its explanation."""
    return row["status"] == status and text in row["explain"]
