"""The history file: each line is written atomically and in order, and survives SIGKILL."""

from __future__ import annotations

import json
import logging
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from node.errors import SettingsError
from node.system.history import LINE_BYTES_MAX, HistoryFile, boottime_s


def lines(path: Path) -> list[dict[str, object]]:
    return [json.loads(line) for line in path.read_text().splitlines()]


def test_a_line_has_all_fields(tmp_path: Path) -> None:
    """Omitted values are null."""
    path = tmp_path / "history"
    history = HistoryFile(str(path), node="127.0.0.1:25520", clock=lambda: 12.3456789)
    history.write("started", singleton="counter", instance_id="7", detail="taken over")
    history.write("bound")
    history.close()
    assert lines(path) == [
        {
            "at_s": 12.345679,
            "node": "127.0.0.1:25520",
            "event": "started",
            "singleton": "counter",
            "instance_id": "7",
            "token": None,
            "detail": "taken over",
        },
        {
            "at_s": 12.345679,
            "node": "127.0.0.1:25520",
            "event": "bound",
            "singleton": None,
            "instance_id": None,
            "token": None,
            "detail": "",
        },
    ]


def test_timestamps_use_the_boot_time_clock(tmp_path: Path) -> None:
    """CLOCK_BOOTTIME makes the histories of processes on one host comparable."""
    path = tmp_path / "history"
    before_s = boottime_s()
    HistoryFile(str(path)).write("bound")
    at_s = lines(path)[0]["at_s"]
    assert isinstance(at_s, float)
    assert before_s - 1e-6 <= at_s <= boottime_s() + 1e-6


def test_reopened_history_appends(tmp_path: Path) -> None:
    path = tmp_path / "history"
    for event in ("first", "second"):
        history = HistoryFile(str(path))
        history.write(event)
        history.close()
    assert [line["event"] for line in lines(path)] == ["first", "second"]


def test_detail_is_escaped_and_truncated_to_one_line(tmp_path: Path) -> None:
    path = tmp_path / "history"
    history = HistoryFile(str(path))
    history.write("downed", detail="one\ntwo ü \x00")
    history.write("downed", detail="\x00" * 10 * LINE_BYTES_MAX)
    data = path.read_bytes().splitlines()
    assert len(data) == 2
    assert json.loads(data[0])["detail"] == "one\ntwo ü \x00"
    assert json.loads(data[1])["detail"].endswith("[cut]")
    assert len(data[1]) < LINE_BYTES_MAX


def test_lines_survive_sigkill(tmp_path: Path) -> None:
    path = tmp_path / "history"
    program = (
        "import sys; from node.system.history import HistoryFile; h = HistoryFile(sys.argv[1])\n"
        "n = 0\n"
        "while True:\n"
        "    n += 1; h.write('event', detail=str(n))\n"
        "    if n == 1000: print('enough', flush=True)\n"
    )
    process = subprocess.Popen(
        [sys.executable, "-c", program, str(path)], stdout=subprocess.PIPE, text=True
    )
    assert process.stdout is not None
    with process.stdout:
        assert process.stdout.readline() == "enough\n"
        process.send_signal(signal.SIGKILL)
        process.wait()
    details = [line["detail"] for line in lines(path)]
    assert len(details) >= 1000
    assert details == [str(number + 1) for number in range(len(details))]


def test_unopenable_file_raises_with_the_setting_and_a_fix(tmp_path: Path) -> None:
    missing = str(tmp_path / "nowhere" / "history")
    with pytest.raises(SettingsError, match=r"history='.*nowhere/history'.*existing directory"):
        HistoryFile(missing)


@pytest.mark.linux("writes to /dev/full")
def test_a_lost_line_is_counted_and_logged_once(caplog: pytest.LogCaptureFixture) -> None:
    """A full disk neither stops the node nor floods its log."""
    history = HistoryFile("/dev/full")
    with caplog.at_level(logging.WARNING):
        for _ in range(3):
            history.write("bound")
    assert history.lost_count == 3
    assert [record.getMessage() for record in caplog.records] == ["a history line was lost"]


def test_writing_after_close_is_counted(tmp_path: Path) -> None:
    """Closing twice is also harmless."""
    history = HistoryFile(str(tmp_path / "history"))
    history.close()
    history.close()
    history.write("late")
    assert history.lost_count == 1
