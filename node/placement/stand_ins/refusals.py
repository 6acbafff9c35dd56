"""Refuse a type that asks for stand-ins, but would lose something to them."""

from node.actors.actor import Actor
from node.actors.declaring.spawning import has_stand_ins, is_persistent
from node.actors.runtime import Runtime
from node.errors import SettingsError


def check_stand_ins(runtime: Runtime, actor: type[Actor], *, remembers: bool = False) -> None:
    """Raise `SettingsError` if the class has opted in, and cannot have stand-ins."""
    name, value = actor.__qualname__, getattr(actor, "stand_in", False)
    if is_persistent(actor) and type(value) in (int, float, str):
        raise SettingsError(f"invalid {name}.stand_in={value!r}: expected True or False")
    if not has_stand_ins(actor):
        for declared in getattr(actor, "_tenure_jobs", {}).values():
            if declared.stand_in:
                runtime.diagnostics.warn(
                    f"{actor.__name__}.{getattr(actor, declared.name).__name__}",
                    "has stand_in=True, which has no effect because its class has no stand-ins: "
                    "also set stand_in = True in the class",
                )
        return
    if not is_persistent(actor):
        why = "only a journal can fence a second instance"
        fix = "derive it from DurableActor or PersistentActor"
    elif feeds := runtime.publishing.non_durable_feeds(actor):
        why = f"its feed {feeds[0]!r} is not durable, so the items of a stand-in would be lost"
        fix = "make the feed durable, publish to a topic instead"
    elif remembers:
        why = "an entity that only a stand-in has run would not be remembered"
        fix = "use reminders instead of remember="
    else:
        return
    raise SettingsError(f"{name} cannot have stand_in = True: {why}; {fix}, or remove stand_in")
