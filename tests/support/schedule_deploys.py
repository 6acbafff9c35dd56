"""Seeded deploys of a schedule, for simulated and for real members."""

from typing import NamedTuple

ACTIONS = ("change", "change", "remove", "rename", "roll back", "roll back", "move")


class Code(NamedTuple):
    """`form` is "declared", "pre_start" or "none". `time` is an index of the test's own times."""

    form: str
    method: str = "charge"
    time: int = 0


class Deploy(NamedTuple):
    """`reschedules` says that the manual asks for `tenure reschedule` before it."""

    action: str
    code: Code
    reschedules: bool


def deploys(rng, first, times):
    """Yield the deploys that follow `first` without end. A caller takes as many as it needs."""
    previous, code, is_unseen = None, first, False
    while True:
        action = rng.choice(ACTIONS)
        if action == "roll back" and previous is not None:
            following = previous
        elif code.form != "declared":
            action = "add" if code.form == "none" else "move"
            following = code._replace(form="declared", time=rng.randrange(times))
        elif action == "remove":
            following = code._replace(form="none")
        elif action == "rename":
            following = code._replace(method="bill" if code.method == "charge" else "charge")
        elif action == "move":
            following = code._replace(form="pre_start")
        else:
            action = "change"
            following = code._replace(time=(code.time + rng.randrange(1, times)) % times)
        is_new = action != "roll back"
        yield Deploy(action, following, is_new and (is_unseen or action == "rename"))
        is_unseen = action in ("rename", "move") or (is_unseen and not is_new)
        previous, code = code, following
