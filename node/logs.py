"""Text and JSON log formats. The command line installs one; an embedding application may."""

import contextlib
import json
import logging
import os
import stat
import sys
import threading
import time
from collections.abc import Callable, Generator
from traceback import TracebackException
from typing import Any, ClassVar, TextIO

from lease.connections.redaction import redact_store_urls
from lease.terminal import printable, printable_lines, printable_traceback
from node.base.log_writer import BackgroundHandler
from node.base.member_names import LOGGED

LEVELS = ("debug", "info", "warning", "error")
TEXT_CHARACTERS_MAX = 10_000  # of an exception's text, and of each field of tenure's own records
TRACEBACK_CHARACTERS_MAX = 100_000

_OWN_LOGGERS = ("node", "lease")
_STANDARD_FIELDS = frozenset(vars(logging.makeLogRecord({}))) | {"message", "asctime", "taskName"}
_told_of_disabled = threading.Event()


def configure_logging(form: str, level: str, stream: TextIO | None = None) -> None:
    """Send all log records to `stream` (stderr) as `text` or `json`, from `level` upwards.

    Replaces the handlers of the root logger. A pipe, socket or terminal is written by a thread, so
    a slow reader costs log lines and never blocks the caller. The handler has an `EntityFilter`.
    """
    handler = _handler_for(sys.stderr if stream is None else stream)
    handler.setFormatter(JsonFormatter() if form == "json" else TextFormatter())
    handler.addFilter(EntityFilter())
    root = logging.getLogger()
    root.handlers[:] = [handler]
    root.setLevel(level.upper())


def prints_fields() -> bool:
    """Return whether the root logger has a formatter of this module, which prints `extra`."""
    handlers = logging.getLogger().handlers
    return any(isinstance(each.formatter, TextFormatter | JsonFormatter) for each in handlers)


def show_fields() -> None:
    """Make tenure's records carry their fields in the message wherever a formatter omits them."""
    for name in _OWN_LOGGERS:
        logger = logging.getLogger(name)
        if not any(isinstance(each, _FieldsInMessage) for each in logger.handlers):
            logger.handlers = [_FieldsInMessage(), *logger.handlers]


class _Escaped(str):
    """A text that keeps its value, but is printed escaped and followed by `fields`."""

    fields = ""

    def __str__(self) -> str:
        return printable(str.__str__(self)) + self.fields

    def __format__(self, spec: str) -> str:
        return format(str(self), spec)


class _Absent(str):
    """What a user's format prints for a field without a value. The formats here omit the field."""


class EntityFilter(logging.Filter):
    """Gives the application's records the attributes `entity` and `method`, and rejects none.

    Add it to a handler. `entity` is `TYPE/ID`, a singleton's name or the path of their child, and
    `method` is `CLASS.METHOD` or the class of a message. Either is `-` if it does not apply. A
    value that the record has from `extra` is kept.
    """

    _running: ClassVar[Callable[[], tuple[str, str]]] = lambda: ("", "")

    def __init__(self) -> None:
        """Unlike its base class, it takes no logger's name."""
        super().__init__()

    def filter(self, record: logging.LogRecord) -> bool:
        """Describe the calling code, so it must run in the thread that logs."""
        # The runtime's tasks serve all actors, whichever of them happened to start one.
        values = ("", "") if _is_own(record) else EntityFilter._running()
        for key, value in zip(("entity", "method"), values, strict=True):
            vars(record).setdefault(key, _Escaped(value) if value else _Absent("-"))
        return True


def name_entities_with(running: Callable[[], tuple[str, str]]) -> None:
    """Tell `EntityFilter` how to find the calling entity and method, which higher layers know."""
    EntityFilter._running = running


class _FieldsInMessage(logging.Handler):
    """Prepares a record for the standard formatter, which `logging.basicConfig` installs.

    It writes nothing. It is a handler because a logger's filters do not apply to its children.
    """

    def emit(self, record: logging.LogRecord) -> None:
        handlers = _handlers_of(logging.getLogger(record.name))
        # The logging module skips its last resort once it has found this handler.
        fallback = None if handlers else logging.lastResort
        is_plain = fallback is not None or any(map(_omits_fields, handlers))
        if is_plain:
            with contextlib.suppress(Exception):  # the handler reports a value without a text
                _prepare(record)
        if fallback is not None and record.levelno >= fallback.level:
            fallback.handle(record)


def _prepare(record: logging.LogRecord) -> None:
    if record.exc_info:
        record.exc_text = _exception_text(record)  # the formatter's cache
    if isinstance(record.msg, _Escaped):
        return
    text = _event_text(record)
    if record.args and text.isprintable() and text == record.getMessage():
        return  # log services group records by their template
    event = _Escaped(text)
    event.fields = _fields_text(record)
    record.msg = event
    record.args = ()


def _handlers_of(first: logging.Logger) -> list[logging.Handler]:
    handlers: list[logging.Handler] = []
    logger: logging.Logger | None = first
    while logger is not None:
        handlers += (each for each in logger.handlers if not isinstance(each, _FieldsInMessage))
        logger = logger.parent if logger.propagate else None
    return handlers


def _omits_fields(handler: logging.Handler) -> bool:
    """A subclass of the formatter may print the fields itself, as JSON formatters do."""
    if handler.formatter is None:
        return isinstance(handler, logging.StreamHandler)
    return type(handler.formatter) is logging.Formatter


def _is_own(record: logging.LogRecord) -> bool:
    return (record.name or "").partition(".")[0] in _OWN_LOGGERS


def _cut(text: str, limit: int = TEXT_CHARACTERS_MAX) -> str:
    """Omit the middle of a long text. It is redacted first, because a cut could hide a URL."""
    if len(text) <= limit:
        return text
    text = redact_store_urls(text)
    if (omitted := len(text) - limit) <= 0:
        return text
    return f"{text[: limit // 2]}[{omitted} characters omitted]{text[-limit // 2 :]}"


def _logged(value: object, record: logging.LogRecord) -> object:
    """Return a field's value for the log. The application decides how long its own strings are."""
    if isinstance(value, BaseException) or (isinstance(value, str) and _is_own(record)):
        value = _cut(value if isinstance(value, str) else str(value))
    return redact_store_urls(value) if isinstance(value, str) else value


def _event_text(record: logging.LogRecord) -> str:
    if isinstance(record.msg, _Escaped):
        return str.__str__(record.msg)
    return _cut(record.getMessage()) if _is_own(record) else record.getMessage()


def _fields_text(record: logging.LogRecord) -> str:
    """Return the fields as printable text.

    Escapes would change a suggested command, which is in backticks. Such a field gets an indented
    line instead, where its quotes cannot forge another field.
    """
    inline, below = "", ""
    for key, value in extra_fields(record).items():
        text = str.__str__(value) if isinstance(value, _Escaped) else str(value)
        shown = _shown(text)
        commands = text.partition("`")[2].rpartition("`")[0]
        if commands in shown:
            inline += printable(f" {key}={shown}")
        else:
            below += "\n" + printable(f"  {key}: {text}")
    return inline + below


def _handler_for(stream: TextIO) -> logging.Handler:
    try:
        fd = stream.fileno()
        has_reader = not stat.S_ISREG(os.fstat(fd).st_mode)
    except AttributeError, OSError, ValueError:  # a stream in memory
        has_reader = False
    return BackgroundHandler(fd) if has_reader else logging.StreamHandler(stream)


def _background_handlers() -> list[BackgroundHandler]:
    return [each for each in logging.getLogger().handlers if isinstance(each, BackgroundHandler)]


def dropped_lines() -> int:
    """Return how many log lines this process has dropped because their reader was too slow."""
    return sum(handler.dropped for handler in _background_handlers())


def print_error(line: str) -> None:
    """Print a line to stderr, in order with the log and without blocking on it."""
    line = printable(line)
    for handler in _background_handlers():
        handler.write_line(line)
        return
    sys.stderr.write(f"{line}\n")


def shut_down_logging() -> None:
    """Write the pending lines before `os._exit`, which runs no exit handler."""
    for handler in _background_handlers():
        handler.flush_at_exit()
    logging.shutdown()


def report_disabled_loggers() -> None:
    """Say on stderr, once per process, if the application has disabled any of tenure's loggers."""
    if _told_of_disabled.is_set():
        return
    loggers = logging.root.manager.loggerDict.copy()
    own = (each for name, each in loggers.items() if name.partition(".")[0] in _OWN_LOGGERS)
    if any(isinstance(each, logging.Logger) and each.disabled for each in own):
        _told_of_disabled.set()
        with contextlib.suppress(AttributeError, OSError, ValueError):  # stderr may be closed
            print_error(
                "tenure: the application's logging configuration has disabled tenure's loggers, "
                "so failures may not be logged; set disable_existing_loggers to False in "
                "dictConfig, fileConfig or Django's LOGGING"
            )


def wall_time(seconds_since_epoch: float) -> str:
    """Format a time as ISO 8601 UTC with milliseconds, for display only."""
    whole = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(seconds_since_epoch))
    return f"{whole}.{int(seconds_since_epoch % 1 * 1000):03d}Z"


def extra_fields(record: logging.LogRecord) -> dict[str, object]:
    """Return the record's `extra` fields in order, with store credentials redacted.

    The added field `names` lists the named members that the record mentions by address.
    """
    fields = {
        key: _logged(value, record)
        for key, value in vars(record).items()
        if key not in _STANDARD_FIELDS and not isinstance(value, _Absent)
    }
    texts = (value for value in (_event_text(record), *fields.values()) if isinstance(value, str))
    if names := LOGGED.mentioned(texts):
        fields.setdefault("names", names)
    return fields


class TextFormatter(logging.Formatter):
    """Formats a record as `time LEVEL logger: event key=value …`."""

    def format(self, record: logging.LogRecord) -> str:
        """Return one line, followed by any traceback and any field that must not be escaped."""
        line = (
            f"{wall_time(record.created)} {record.levelname:<7} {record.name}: "
            f"{redact_store_urls(_event_text(record))}"
        )
        parts = [printable(line) + _fields_text(record)]
        if record.exc_info:
            parts.append(_exception_text(record))
        if record.stack_info:
            parts.append(printable_lines(redact_store_urls(record.stack_info)))
        return "\n".join(parts)


class JsonFormatter(logging.Formatter):
    """Formats a record as `{"at", "level", "logger", "event", …extra fields…, "traceback"}`."""

    def format(self, record: logging.LogRecord) -> str:
        """Return one line of JSON. Values of other types are converted with `str`."""
        line: dict[str, object] = {
            "at": wall_time(record.created),
            "level": record.levelname.lower(),
            "logger": record.name,
            "event": redact_store_urls(_event_text(record)),
        }
        for key, value in extra_fields(record).items():
            line[key if key not in line else f"{key}_"] = value
        trace = _trace(record)
        if trace:
            line["traceback"] = "\n".join(trace)
        return json.dumps(line, default=str)


def _shown(text: str) -> str:
    is_word = text and text.isprintable() and not any(each in text for each in ' "=')
    return text if is_word else json.dumps(text)


class _ShortReport(TracebackException):
    def format(self, **options: Any) -> Generator[str]:
        """Cut the text of each exception, also in a chain or a group."""
        yield from map(_cut, super().format(**options))


def _report_of(record: logging.LogRecord) -> TracebackException:
    _, error, trace = record.exc_info or (None, None, None)
    return _ShortReport(type(error), error, trace, compact=True)  # type: ignore[arg-type]


def _exception_text(record: logging.LogRecord) -> str:
    text = redact_store_urls(printable_traceback(_report_of(record)))
    return _cut(text, TRACEBACK_CHARACTERS_MAX)


def _trace(record: logging.LogRecord) -> list[str]:
    parts = []
    if record.exc_info:
        text = "".join(_report_of(record).format()).removesuffix("\n")
        parts.append(_cut(text, TRACEBACK_CHARACTERS_MAX))
    if record.stack_info:
        parts.append(record.stack_info)
    return [redact_store_urls(part) for part in parts]
