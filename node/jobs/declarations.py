"""Find the `@job` method for a request or a stored row, and apply its options."""

from typing import Any

from node.jobs.api import Declared
from node.journal.store import Kind, RowKind
from node.serialization.definitions import nearest_base
from node.serialization.messages import message_class
from node.storage.errors import PersistError
from node.storage.formats import records
from node.storage.formats.job_rows import JOB_PREFIX
from node.storage.work.pending import PendingWork


def encode_request(work: PendingWork, request: object) -> tuple[Kind, bytes]:
    """Serialize a job's request. Raises `PersistError` if the actor has no job for it."""
    encoded, cls = records.encode_message(request), work.cell.cls
    if declared_for(cls, type(request)) is None:
        raise PersistError(
            f"{cls.__qualname__} has no job for {type(request).__name__}; decorate a method "
            f"with @job({type(request).__name__})"
        )
    return encoded


def is_exclusive_row(cls: type, key: bytes, kind: Kind | RowKind) -> bool:
    """Return whether a row is a job that has not opted in to stand-ins."""
    if not key.startswith(JOB_PREFIX):
        return False
    declared = declared_for(cls, message_class(kind.name) or object)
    return declared is None or not declared.stand_in


def why_no_method(cls: type, request: object) -> str:
    """Explain that an actor class cannot run a stored job; empty if it can."""
    if declared_for(cls, type(request)) is not None:
        return ""
    return f"the actor has no @job method for {type(request).__name__}"


def declared_for(cls: Any, request: type) -> Declared | None:
    """Return the `@job` that an actor class has for a request class or its nearest base, if any."""
    jobs: dict[type, Declared] = cls._tenure_jobs
    base = nearest_base(request, jobs)
    return None if base is None else jobs[base]
