"""What a stopped handler tells its author and its operator, and how the operator answers.

An operator's decision names the stop by the id in that text (`node.storage.stop_marks`). It
goes to all members, and the handler's next run stores it in its log.
"""

from collections.abc import Collection, Iterator
from typing import Literal

from node.actors.calls.execution import hash_of
from node.actors.supervision import failure_text
from node.errors import ActorFailedError, ChangedCallError
from node.persistence.instance.call_log import CallLog, Cause, Header, Slot, StoppedError
from node.storage.stop_marks import mark_of, stop_in

Decision = Literal["skip", "repeat"]

DECISIONS_MAX = 10_000
LISTED_MAX = 4
_BEFORE_NOTE_MAX = 200  # characters, so that the id is within the part of an error that is stored
_SKIP, _REPEAT = '`with in_retry("skip"):`', '`with in_retry("repeat"):`'
_OPERATOR = "To end only this stop, use `tenure work retry` with --skip or --repeat"
_CANNOT_SKIP = "Its reply is not stored, so cancel the work, or use `tenure work retry --repeat`"
_REMEDIES = {
    Cause.UNDECIDED: (
        f"Put all its commands in {_SKIP} if none undoes another, or in {_REPEAT} if a retry "
        f"must make them again"
    ),
    Cause.PARTLY_DECIDED: (
        f"Only some of its commands are in a block or have keys of their own. Put them all in "
        f"{_SKIP} or {_REPEAT}, deploy that, and then end this stop"
    ),
    Cause.CHANGED: (
        f"Put that call in {_REPEAT} if a retry may make it again, or else pass the changing "
        f"value to the handler as an argument"
    ),
    Cause.LEFT_OUT: (
        f"Put its commands in {_REPEAT} if a retry may make them again, or else make them the "
        f"steps of a job"
    ),
    Cause.INTERRUPTED: (
        f"That call in {_REPEAT} may have undone another before its run was interrupted. If "
        f"nothing undoes the commands before it, put those in {_SKIP}. Otherwise only a job with "
        f"steps can go on from there by itself"
    ),
    Cause.FORGOTTEN: "Its recipient may have forgotten it, so check what has taken effect",
}


def stop_id(header: Header) -> str:
    """Return the id of a log's stop. Each decision changes it, so it applies only once."""
    return hash_of(header.owner.encode(), header.round_id, b"%d" % header.is_skipping)[:6].hex()


def stop_error(name: str, log: CallLog, stop: StoppedError) -> ChangedCallError:
    """Return the error for the code `name`, with both sequences of calls and the line to add."""
    is_skippable = not (log.header.is_skipping and stop.cause is Cause.FORGOTTEN)
    return ChangedCallError(
        f"{mark_of(stop_id(log.header))} {name} cannot go on, because {stop.why}. Earlier runs: "
        f"{_listed(log.earlier)}. This run: {_listed(log.taken)}. {_REMEDIES[stop.cause]}. "
        f"{_OPERATOR if is_skippable else _CANNOT_SKIP}"
    )


def _listed(slots: Collection[Slot]) -> str:
    names = [str(slot) for slot, _ in zip(slots, range(LISTED_MAX), strict=False)]
    more = f" and {len(slots) - LISTED_MAX} more" if len(slots) > LISTED_MAX else ""
    return ", ".join(names) + more or "no command yet"


def poll_advice(slot: Slot) -> str:
    """Return what to do about a call whose reply may be why the handler keeps failing."""
    return (
        f"gets the first reply of {slot.name} in each retry; if it needs a new one, put that call "
        f"in {_REPEAT}"
    )


def note_on(name: str, log: CallLog | None, error: BaseException | None) -> str:
    """Return what the text of a failure lacks: a stop that it hides, or a reply that it repeats."""
    for cause in causes_of(error):
        is_passed_on = isinstance(cause, ChangedCallError | ActorFailedError)
        if is_passed_on and stop_in(text := failure_text(cause)):
            return "" if error is not None and stop_in(failure_text(error)) else text
    if log is None or log.polled is None:
        return ""
    return f"{mark_of(stop_id(log.header))} {name} {poll_advice(log.polled)}. {_OPERATOR}"


def with_note(text: str, note: str) -> str:
    """Add the result of `note_on` to the text of a failure."""
    return f"{text[:_BEFORE_NOTE_MAX]}; {note}" if note else text


def causes_of(error: BaseException | None) -> Iterator[BaseException]:
    """Yield an exception, those that have led to it, and the members of groups."""
    seen, pending = set[int](), [error]
    while pending:
        if (each := pending.pop()) is not None and id(each) not in seen:
            seen.add(id(each))
            yield each
            members = each.exceptions if isinstance(each, BaseExceptionGroup) else ()
            pending += (each.__context__, each.__cause__, *members)


class Decisions:
    """The latest decisions of operators that have reached this member, by the id of their stop."""

    def __init__(self) -> None:
        self._by_stop: dict[str, Decision] = {}

    def add(self, stop: str, decision: Decision) -> None:
        """Remember a decision, in place of an earlier one for that stop."""
        self._by_stop.pop(stop, None)
        self._by_stop[stop] = decision
        if len(self._by_stop) > DECISIONS_MAX:
            del self._by_stop[next(iter(self._by_stop))]

    def applied_to(self, log: CallLog) -> CallLog:
        """Return the log with which a run begins."""
        if not (self._by_stop and log.header.failures):
            return log
        stop = stop_id(log.header)
        if self._by_stop.get(stop) == "repeat":
            # The round follows from the stop, so a run that repeats this one makes the same calls.
            return CallLog(Header(log.header.owner, hash_of(stop.encode())))
        if self._by_stop.get(stop) == "skip":
            log.skip()
        return log
