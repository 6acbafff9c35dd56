"""Stored work: its life cycle, and reminders, outbox messages and begun commands.

Each item of work is a *row* of the journal, with a key, a message and a due time. A handler's
commit adds the row, and a later commit deletes it. Work has no effect before its row is durable,
and is attempted until the row is gone, by whichever member hosts the actor.

A running actor has a copy of its rows in a `PendingWork` (`pending.py`; start there), each as a
`WorkItem`, or *entry*. To *arm* an entry sets its timer, or a reminder's alarm (`alarms.py`). When
that expires, the actor stores a *record* that names its member (`attempts.py`), and then *fires*
the entry. The next host thus knows which work may have crashed a member. `life_cycle.py` decides
what follows an attempt: a failing row *backs off*, one that keeps losing members is *postponed*,
and one that this code cannot read is *parked*. `node.storage.due` starts the entities whose rows
are due while they are not in memory.
"""
