"""One entity as dicts and lists. It must predict everything that a committed handler saw."""

from collections import defaultdict
from typing import NamedTuple


class Reminder(NamedTuple):
    repeats: bool
    token: int
    due_s: float


def migrated(value: list[int]) -> list[int]:
    return [*value, -1]


class Model:
    """Replays `steps`. `maps[n, version]` has the rows after the first `n` of them."""

    def __init__(self, steps):
        self.steps = steps
        self.rows = {}
        self.reminders = {}
        self.queues = defaultdict(list)
        self.cancelled = set()  # jobs whose `JobEnded` is still to come
        self.job_results = set()
        self.sent = defaultdict(list)
        self.received = defaultdict(list)
        self.returned = []
        self.maps = {(0, 0): [], (0, 1): []}
        for number, step in enumerate(steps, 1):
            assert (number - 1, step.version) in self.maps, f"the version is wrong: {step}"
            self.rows = dict(self.maps[number - 1, step.version])
            self._begin(step)
            for operation in step.operations:
                self._apply(operation)
            rows = self.maps[number, step.version] = sorted(self.rows.items())
            if step.version == 0:
                self.maps[number, 1] = [(key, migrated(value)) for key, value in rows]
            if step.cause[0] == "repair":  # its function sees only the state
                continue
            assert step.rows == rows, f"the map differs: {step}"
            assert step.reminders == set(self.reminders), f"the reminders differ: {step}"

    @property
    def unfinished(self):
        return [*self.reminders, *self.cancelled, *filter(None, self.queues.values())]

    def _begin(self, step):
        match step.cause:
            case "ring", name, token:
                assert name in self.reminders, f"a cancelled reminder ran: {step}"
                reminder = self.reminders[name]
                assert reminder.token == token, f"a replaced reminder ran: {step}"
                assert step.at_s >= reminder.due_s - 0.01, f"a reminder ran early: {step}"
                if not reminder.repeats:
                    del self.reminders[name]
            case "progress", queue, token:
                assert self.queues[queue][:1] == [token], f"a job committed out of turn: {step}"
            case "ended", _, token, "cancelled", _:
                assert token in self.cancelled, f"this job was not cancelled: {step}"
                self.cancelled.remove(token)
            case "ended", queue, token, outcome, result:
                assert self.queues[queue][:1] == [token], f"a job ended out of turn: {step}"
                del self.queues[queue][0]
                if outcome != "failed":
                    assert result == token, f"another job's result: {step}"
                    self.job_results.add(result)
            case "post", sender, token:
                self.received[sender].append(token)
            case "returned", token:
                self.returned.append(token)

    def _apply(self, operation):
        rows = self.rows
        match operation:
            case "put", key, value:
                rows[key] = value
            case "grow", key, token:
                rows[key] = [*rows.get(key, []), token]
            case "pop", key, value:
                assert value == rows.get(key), operation
                rows.pop(key, None)
            case "popitem", item:
                assert item == max(rows.items(), default=None), operation
                if item:
                    del rows[item[0]]
            case ("wipe",):
                rows.clear()
            case "range", options, found:
                assert found == self._range(**options), operation
            case "once", name, token, due_s:
                self.reminders[name] = Reminder(False, token, due_s)
            case "every", name, token, due_s:
                before = self.reminders.get(name)
                if before and before.repeats:  # it may keep its next run
                    due_s = min(due_s, before.due_s)
                self.reminders[name] = Reminder(True, token, due_s)
            case "unset", name:
                self.reminders.pop(name, None)
            case "enqueue" | "wait" | "limit", queue, token:
                self.queues[queue].append(token)
            case "cancel", queue, was_running:
                if was_running:
                    assert self.queues[queue], operation
                    self.cancelled.add(self.queues[queue].pop(0))
            case "clear" | "pending" as kind, queue, count:
                # The model does not know whether the first job has started.
                assert len(self.queues[queue]) - count in (0, 1), operation
                if kind == "clear" and count:
                    del self.queues[queue][-count:]
            case "send", recipient, token:
                self.sent[recipient].append(token)
            case _:
                raise ValueError(f"unknown operation: {operation}")

    def _range(self, start, stop, prefix, reverse, limit):
        return [
            (key, value)
            for key, value in sorted(self.rows.items(), reverse=reverse)
            if start is None or key >= start
            if stop is None or key < stop
            if prefix in (None, key[:1])
        ][:limit]
