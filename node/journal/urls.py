"""Open the journal that a URL names."""

from lease.connections.redaction import redact_error
from lease.connections.url_typos import check_separators
from lease.urls import shown, sqlite_path, store_kind
from node.journal.store import Journal

DEFAULT_URL = "sqlite:journal.db"

_EXPECTED = (
    "expected sqlite:relative/file, sqlite:///absolute/file, postgresql://host/database or memory:"
)


def journal_from_url(url: str, *, read_only: bool = False) -> Journal:
    """Return the journal that `url` names, without opening or creating it.

    The URLs have the same form as those of lease stores. `memory:` is a new, empty journal each
    time. Raises ValueError, which never quotes a password, if the URL cannot be used.
    """
    try:
        return _journal_of(url, read_only)
    except ValueError as error:
        redact_error(error, url)
        raise


def _journal_of(url: str, read_only: bool) -> Journal:
    scheme, colon, rest = url.partition(":")
    check_separators(url)
    match store_kind(scheme) if colon else None:
        case "memory" if not rest:
            from node.journal.memory import MemoryJournal

            return MemoryJournal(read_only=read_only)
        case "sqlite":
            from node.journal.sqlite import SqliteJournal

            if not rest.strip("/"):
                raise ValueError(f"journal URL {shown(url)} has no file: write {DEFAULT_URL}")
            if rest == ":memory:":
                raise ValueError(f"invalid journal URL {shown(url)}: write memory: or name a file")
            return SqliteJournal(sqlite_path(url), read_only=read_only)
        case "postgresql":
            from node.journal.postgresql import PostgresJournal

            try:
                return PostgresJournal(url, read_only=read_only)
            except ValueError as error:
                raise ValueError(f"{shown(url)}: {error}") from None
    raise ValueError(f"invalid journal URL {shown(url)}: {_EXPECTED}")
