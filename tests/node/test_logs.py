"""The text and JSON log formats."""

from __future__ import annotations

import io
import json
import logging
import os
import select
import shlex
import time
from collections.abc import Iterator

import pytest

from lease.shell import shell_command
from node import Actor, ActorSystem, Ask, message, on
from node.base.log_writer import PENDING_BYTES_MAX
from node.logs import configure_logging, dropped_lines, print_error, show_fields
from tests.support.task_limits import task_shortage
from tests.support.waiting import PATIENCE_S


@pytest.fixture(autouse=True)
def root_logger() -> Iterator[None]:
    """Restore the root logger afterwards."""
    root = logging.getLogger()
    handlers, level = root.handlers[:], root.level
    yield
    root.handlers[:] = handlers
    root.setLevel(level)


def logged(form: str, level: str = "info") -> str:
    """Log three records in the given format and return the output."""
    stream = io.StringIO()
    configure_logging(form, level, stream)
    logger = logging.getLogger("node.control.driver")
    logger.debug("too much")
    logger.warning("downing decided", extra={"reachable": 2, "why": "a b", "empty": ""})
    try:
        raise ValueError("odd")
    except ValueError:
        logger.exception("handler failed", extra={"path": "/user/a"})
    return stream.getvalue()


def test_text_is_one_line_per_event() -> None:
    """Values with spaces are quoted, so that a line splits into fields."""
    first, second, *trace = logged("text").splitlines()
    assert first.endswith(
        'WARNING node.control.driver: downing decided reachable=2 why="a b" empty=""'
    )
    assert first[:4].isdecimal()
    assert first.split()[0].endswith("Z")
    assert second.endswith("ERROR   node.control.driver: handler failed path=/user/a")
    assert trace[-1] == "ValueError: odd"


def test_json_is_one_object_per_line() -> None:
    first, second = (json.loads(line) for line in logged("json").splitlines())
    at = first.pop("at")
    assert at.endswith("Z")
    assert first == {
        "level": "warning",
        "logger": "node.control.driver",
        "event": "downing decided",
        "reachable": 2,
        "why": "a b",
        "empty": "",
    }
    assert second["path"] == "/user/a"
    assert second["traceback"].endswith("ValueError: odd")


def test_extra_field_cannot_overwrite_the_event() -> None:
    stream = io.StringIO()
    configure_logging("json", "info", stream)
    logging.getLogger("x").info("real", extra={"event": "posed", "odd": object})
    line = json.loads(stream.getvalue())
    assert (line["event"], line["event_"]) == ("real", "posed")


def test_the_level_is_a_threshold() -> None:
    assert "too much" not in logged("text")
    assert "too much" in logged("text", "debug")


@pytest.fixture(params=["text", "json", "standard"])
def log(request):
    """Return the form of the log, and the stream that it goes to."""
    configure_logging(request.param, "info", stream := io.StringIO())
    if request.param == "standard":
        logging.getLogger().handlers[0].setFormatter(logging.Formatter())
        show_fields()
    return request.param, stream


@pytest.mark.parametrize("value", ["Ann's", 'a "b" c=d', "a\\b", "é", "`a'", "a b"])
def test_a_suggested_command_can_be_pasted(log, value):
    """Covers I-1814."""
    form, stream = log
    command = shell_command("tenure inspect", value)
    fields = {"explain": f"it is stuck:\nrun `{command}` now", "count": 1}
    logging.getLogger("node.test").warning("stuck", extra=fields)
    text = json.loads(stream.getvalue())["explain"] if form == "json" else stream.getvalue()
    assert shlex.split(text[text.index("`") + 1 : text.rindex("`")]) == ["tenure", "inspect", value]
    if form != "json":
        first, *others = text.splitlines()
        assert first.endswith(" count=1")
        assert [line[:11] for line in others] == ([] if value == "a b" else ["  explain: "])


def chained(text):
    error = ValueError("outer")
    error.__cause__ = KeyError(text)
    return error


def noted(text):
    error = ValueError("noted")
    error.add_note(text)
    return error


@pytest.mark.parametrize("filler", ["x" * 1_000, "x" * 999 + "\n"], ids=["line", "lines"])
@pytest.mark.parametrize(
    "error_of", [ValueError, chained, noted, lambda text: ExceptionGroup("all", [OSError(text)])]
)
def test_the_text_of_an_exception_is_cut(log, error_of, filler):
    _, stream = log
    error = error_of(text := f"first{filler * 1_000}last")
    fields = {"error": text, "cause": ValueError(text)}
    logging.getLogger("node.test").error("failed: %s", text, exc_info=error, extra=fields)
    written = stream.getvalue()
    assert len(written) < (140_000 if error_of is noted else 50_000)
    assert written.count("first") == written.count("last") - written.count("call last") == 4
    assert written.count("characters omitted]") == 4


def test_a_cut_shows_no_password_and_spares_the_applications_strings():
    configure_logging("json", "info", stream := io.StringIO())
    for start in range(4_960, 5_000):
        text = "x" * start + " postgresql://app:SECRET@db/shop " + "x" * 10_000
        logging.getLogger("node.test").error("failed", exc_info=ValueError(text), extra={"a": text})
    assert "SEC" not in stream.getvalue()
    logging.getLogger("shop").info("order", extra={"lines": "y" * 20_000})
    assert "y" * 20_000 in stream.getvalue()


def test_a_reader_that_stalls_costs_counted_lines_and_never_blocks() -> None:
    read_fd, write_fd = os.pipe()
    with open(read_fd) as reader, open(write_fd, "w") as stream:
        configure_logging("json", "info", stream)
        count = 2 * PENDING_BYTES_MAX // 10_000
        for number in range(count):
            logging.getLogger("app").info("x" * 10_000, extra={"number": number})
        dropped = dropped_lines()
        assert 0 < dropped < count
        lines = [json.loads(reader.readline()) for _ in range(count - dropped + 1)]
        numbers = [line["number"] for line in lines[:-1]]
        assert numbers == sorted(set(numbers))
        assert lines[-1]["count"] == dropped
        print_error("tenure: the end")
        assert reader.readline() == "tenure: the end\n"


@message("logs.bake")
class Bake(Ask[None]):
    pass


class Oven(Actor):
    @on(Bake)
    def bake(self, _bake):
        until = self.context.now() + 0.11
        while self.context.now() < until:
            time.sleep(0.01)


@pytest.mark.parametrize("is_configured", [True, False])
async def test_standard_handlers_name_the_actor_and_the_message(is_configured, capsys) -> None:
    logging.getLogger().handlers[:] = []
    if is_configured:
        logging.basicConfig()
    async with ActorSystem() as system:
        oven = system.spawn(Oven, name="oven")
        oven.tell(1.5)
        await oven.ask(Bake(), 60)
    lines = capsys.readouterr().err.splitlines()
    (dead,) = (line for line in lines if "dead letter" in line)
    assert "path=/user/oven" in dead
    assert "type=float" in dead
    assert any("blocked the" in line and "handler=Oven.bake(Bake)" in line for line in lines)


def test_fields_appear_once_beside_a_standard_handler() -> None:
    structured, plain = io.StringIO(), io.StringIO()
    show_fields()
    configure_logging("json", "info", structured)
    logging.getLogger().addHandler(logging.StreamHandler(plain))
    logging.getLogger("lease.keeper").warning("100% lost", extra={"store": "postgresql://a:pw@b/c"})
    logging.getLogger("shop").warning("own", extra={"order": 1})
    assert json.loads(structured.getvalue().splitlines()[0])["event"] == "100% lost"
    first, second = plain.getvalue().splitlines()
    assert first.startswith("100% lost store=postgresql://")
    assert "pw" not in first
    assert second == "own"


@pytest.mark.linux("limits threads")
@pytest.mark.parametrize("is_configured_first", [True, False])
def test_lines_are_written_during_and_after_a_lack_of_threads(is_configured_first) -> None:
    read_fd, write_fd = os.pipe()
    with open(read_fd) as reader, open(write_fd, "w") as stream:

        def logged_line(text: str) -> str:
            logging.getLogger("app").warning(text)
            assert select.select([reader], [], [], PATIENCE_S)[0]
            return reader.readline()

        if is_configured_first:
            configure_logging("text", "warning", stream)
        with task_shortage(os.getpid()):
            if not is_configured_first:
                configure_logging("text", "warning", stream)
            assert "during" in logged_line("during")
        assert "after" in logged_line("after")


@pytest.mark.linux("limits threads")
def test_a_stalled_reader_does_not_block_a_log_without_a_thread() -> None:
    read_fd, write_fd = os.pipe()
    with open(read_fd) as reader, open(write_fd, "w") as stream:
        with task_shortage(os.getpid()):
            configure_logging("json", "info", stream)
            for number in range(500):
                logging.getLogger("app").info("x" * 1_000, extra={"number": number})
        logging.getLogger("app").info("after", extra={"number": 500})
        assert [json.loads(reader.readline())["number"] for _ in range(501)] == list(range(501))


@pytest.mark.linux("limits threads")
def test_a_log_without_a_thread_writes_its_pending_lines_at_exit() -> None:
    read_fd, write_fd = os.pipe()
    with open(read_fd, "rb", 0) as reader, open(write_fd, "w") as stream:
        with task_shortage(os.getpid()):
            configure_logging("text", "info", stream)
            while select.select([], [stream], [], 0)[1]:
                os.write(write_fd, b"x" * select.PIPE_BUF)
            logging.getLogger("app").info("last")
            assert b"last" not in reader.read(1 << 20)
            logging.getLogger().handlers[0].flush_at_exit()
        assert select.select([reader], [], [], 0)[0]
        assert b"last" in reader.read(1 << 20)
