"""How a command finds a member and its token in the members' configuration file."""

import pytest

from node.cli import admin


@pytest.fixture
def called(tmp_path, monkeypatch):
    """Run a command, and return the host, port and token of its request."""
    monkeypatch.chdir(tmp_path)
    for name in ("filed", "other"):
        (tmp_path / name).write_text(name)
    (tmp_path / "cluster.toml").write_text('http = "0.0.0.0:8550"\nhttp_token_file = "filed"\n')
    requests = []

    def ask(connection, method, path, headers, body, answer_s):
        requests.append((connection._host, connection._port, headers.get("Authorization")))
        return {"items": [], "count": 0, "incomplete": [], "members": []}

    def run(command, environ):
        name, *words = command.split()
        assert admin.run_command(name, words, environ) == 0
        return requests.pop()

    monkeypatch.setattr(admin.Connection, "_ask_once", ask)
    return run


FILE = {"TENURE_CONFIG": "cluster.toml"}


@pytest.mark.parametrize(
    ("command", "environ", "port", "token"),
    [
        ("work list --config cluster.toml", {}, 8550, "Bearer filed"),
        ("work list", FILE, 8550, "Bearer filed"),
        ("work list --http 127.0.0.1:1", FILE, 1, "Bearer filed"),
        ("work list", FILE | {"TENURE_HTTP": "0.0.0.0:2"}, 2, "Bearer filed"),
        ("work list", FILE | {"TENURE_HTTP_TOKEN_FILE": "other"}, 8550, "Bearer other"),
        ("work list --config cluster.toml", {"TENURE_CONFIG": "absent"}, 8550, "Bearer filed"),
        ("members --http 127.0.0.1:1", {"TENURE_CONFIG": "absent"}, 1, None),
    ],
)
def test_the_file_supplies_what_flags_and_variables_leave_open(
    called, command, environ, port, token
):
    assert called(command, environ) == ("127.0.0.1", port, token)
