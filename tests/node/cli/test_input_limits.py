"""A command reads a bounded amount, even from a source that never ends."""

import pytest

from node import SettingsError
from node.cli.entry import main
from node.settings.loader import load_values


def test_a_config_file_may_fill_its_limit(tmp_path):
    path = tmp_path / "cluster.toml"
    text = 'name = "a"\n#'.ljust(1 << 20, "x")
    path.write_text(text)
    assert load_values({}, {}, path) == {"name": "a"}
    path.write_text(text + "x")
    with pytest.raises(SettingsError, match="more than 1048576 characters"):
        load_values({}, {}, path)


def test_an_endless_config_file_is_refused(capsys):
    assert main(["--config", "/dev/zero"]) == 2
    assert "config='/dev/zero' has more than 1048576" in capsys.readouterr().err


def test_ask_refuses_too_many_values_before_it_connects(capsys):
    assert main(["ask", "a", "b", f'{{"v": {[0] * 49_999}}}', "--seed", "127.0.0.1:1"]) == 1
    assert "at most 50000 values" in capsys.readouterr().err


def test_an_endless_input_of_ask_is_refused(monkeypatch, capsys):
    with open("/dev/zero") as endless:
        monkeypatch.setattr("sys.stdin", endless)
        assert main(["ask", "a", "b", "-", "--seed", "127.0.0.1:1"]) == 2
    assert "more than 67108864 bytes" in capsys.readouterr().err
