"""Report the schedules that `pre_start` has set and no longer mentions, which are *orphaned*.

Such a schedule goes on running, because a program may rely on it. Only an operator ends it.
"""

import functools

from lease.shell import shell_command
from node.storage.formats.schedule_marks import Setter, with_setter
from node.storage.work.pending import PendingWork, WorkItem
from node.storage.work.reminders import ReminderEntry

WARNED_MAX = 20
"""The number of keys of one type that a member warns of. A key may be made from data."""


def is_orphan(item: WorkItem) -> bool:
    """Return whether the latest start of its actor has found a row orphaned."""
    return isinstance(item, ReminderEntry) and item.setter is Setter.FORMER_START


def review_schedules(work: PendingWork) -> None:
    """Store and report which schedules are orphaned, after `pre_start` has committed."""
    changed: dict[bytes, WorkItem | None] = {}
    for key in dict.fromkeys([*(work.unclaimed or ()), *work.mentioned]):
        if not isinstance(entry := work.get(key, None), ReminderEntry):
            continue
        is_adopted = entry.setter is Setter.UNKNOWN and entry.repeats and work.mentioned.get(key)
        if entry.setter not in (Setter.START, Setter.FORMER_START) and not is_adopted:
            continue
        setter = Setter.START if _may_be_wanted(entry) else Setter.FORMER_START
        if (kind := with_setter(entry.kind, setter)) != entry.kind:
            entry.kind = kind
            changed[key] = entry
        if setter is Setter.FORMER_START:
            work.note_orphan()
            _warn(work, entry.label)
    # Each start claims the marker again, because a crash may have lost it.
    mark = functools.partial(work.tables.mark_failing, work.name)
    if changed:
        work.write(changed, mark if work.has_orphans else None)
    elif work.has_orphans:
        mark()


def _may_be_wanted(entry: ReminderEntry) -> bool:
    """Return whether `pre_start` has mentioned a schedule, or may set it only for a new actor."""
    work = entry.work
    return entry.key in work.mentioned or (work.has_seen_existence and not _is_renamed(entry))


def _is_renamed(entry: ReminderEntry) -> bool:
    """Return whether `pre_start` has just set another schedule with an equal message."""
    work = entry.work
    others = (work.get(key, None) for key, was_set in work.mentioned.items() if was_set)
    schedules = (each for each in others if isinstance(each, ReminderEntry) and each.repeats)
    return entry.is_deliverable and any(each.has(entry.content()) for each in schedules)


def _warn(work: PendingWork, key: str) -> None:
    type_name = work.name.type_name
    warned = work.tables.orphans_warned.setdefault(type_name, set())
    if key in warned or len(warned) == WARNED_MAX:
        return
    warned.add(key)
    command = shell_command("tenure work cancel", type_name, schedule=key, all=True)
    work.runtime.diagnostics.warn(
        type_name,
        f"still runs the schedule {key!r}, which pre_start no longer sets: end it with "
        f"`{command}`, or keep it by setting it or calling is_active in pre_start",
    )
