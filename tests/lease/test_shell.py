"""A suggested command passes its values through a real shell and a parser, and runs nothing."""

import argparse
import subprocess

from lease.shell import shell_command, shell_option
from lease.terminal import printable

VALUES = [
    *("plain", "", "two words", "-x", "--all", "-a b", "~", "*", "[::1]:1", "#1", "é", "a\\"),
    *("o'brien$(touch ran)", '"`touch ran`"', "a;touch ran", "$HOME", "!!"),
]
UNPRINTABLE = ["a\nb", "\x1b[2J7", "-\t'$(touch ran)'\\", "\u202e'; touch ran; '"]


def pasted(shell, line, folder):
    script = f"words() {{ printf '%s\\0' \"$@\"; }}; {printable(line)}"
    output = subprocess.check_output([shell, "-c", script], cwd=folder)
    assert list(folder.iterdir()) == []
    parser = argparse.ArgumentParser()
    parser.add_argument("name")
    parser.add_argument("--after-id")
    parser.add_argument("--all", action="store_true")
    return vars(parser.parse_args(output.decode().split("\0")[:-1]))


def test_values_arrive_unchanged(tmp_path):
    for shell, values in (("sh", VALUES), ("bash", VALUES + UNPRINTABLE)):
        for value in values:
            line = shell_command("words", value, after_id=value, all=True)
            assert pasted(shell, line, tmp_path) == {"name": value, "after_id": value, "all": True}


def test_a_shell_without_escapes_runs_nothing(tmp_path):
    for value in UNPRINTABLE:
        line = f"words name {shell_option('--after-id', value)}"
        assert pasted("sh", line, tmp_path)["name"] == "name"
