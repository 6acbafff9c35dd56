"""`tenure journal backup` and `restore`, for SQLite."""

from pathlib import Path

from node.cli.journal_contents import has_actor_data
from node.cli.journal_copy import successors_of
from node.journal.copying import sqlite_files
from node.journal.errors import JournalError
from node.journal.sqlite import SqliteJournal
from node.journal.store import Journal
from node.journal.urls import journal_from_url
from node.logs import print_error


async def backup(url: str, file: str) -> dict[str, object]:
    """Return the fields of the result. Raises `JournalError`, or ValueError for a bad argument."""
    journal, target = _sqlite_journal(url), _named_file(file)
    contents = await sqlite_files.back_up(journal.path, target, has_actor_data)
    if not contents.has_data:
        _say(f"warning: no actor has stored anything in {journal.location}; check --journal")
    return _fields(journal, target, contents)


async def restore(url: str, file: str, *, force: bool) -> dict[str, object]:
    """Return the fields of the result. Raises `JournalError`, or ValueError for a bad argument."""
    journal, source = _sqlite_journal(url), _named_file(file)
    if not force:
        await _check_not_retired(url, journal.location)
    contents, kept = await sqlite_files.restore(source, journal.path, has_actor_data, force=force)
    if not contents.has_data:
        _say(f"warning: the backup {source} has no actor's data")
    return _fields(journal, source, contents) | {"replaced": kept and str(kept)}


async def _check_not_retired(url: str, location: str) -> None:
    try:
        successors = await successors_of(url)
    except JournalError:  # it is missing or damaged, which are the usual reasons for a restore
        return
    if successors:
        raise JournalError(
            f"the journal {location} was retired when it was copied to "
            f"{', '.join(successors.values())}, and a restore would let members start on it "
            "again: correct --journal, or pass --force to go back to it"
        )


def _sqlite_journal(url: str) -> SqliteJournal:
    journal = journal_from_url(url, read_only=True)  # it checks the URL, and opens nothing
    if not isinstance(journal, SqliteJournal):
        raise ValueError(
            f"this command is for SQLite, and the journal is {journal.location}: for PostgreSQL, "
            "use pg_dump and pg_restore or a physical backup (docs/journal-stores.md#postgresql)"
        )
    return journal


def _named_file(file: str) -> Path:
    if not file or file.endswith("/") or file.startswith("sqlite:") or "://" in file:
        raise ValueError("invalid FILE: expected the path of a file, such as backup.db")
    return Path(file).absolute()


def _fields(journal: Journal, file: Path, contents: sqlite_files.Contents) -> dict[str, object]:
    return {
        "location": journal.location,
        "backup": str(file),
        "id": contents.identity,
        "rows": contents.rows,
        "damaged_rows": contents.damaged_rows,
    }


def _say(text: str) -> None:
    print_error(text)
