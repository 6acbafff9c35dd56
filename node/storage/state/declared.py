"""Find out from an actor's class alone that none of its instances could start."""

from typing import Any

from node.errors import MessageError
from node.storage.errors import PersistError
from node.storage.formats.state_forms import DURABLE_CLASSES, form_of
from node.storage.maps.declaration import map_form
from node.storage.state import retention


def why_unstorable(cls: Any) -> str:
    """Return the flaw of a class's state, map or migrations; empty if none is evident."""
    try:
        if cls in DURABLE_CLASSES:
            form = form_of(cls)
            map_form(cls)
            if getattr(cls.__init__, "__qualname__", "") == "DurableActor.__init__" and not hasattr(
                cls, "state"
            ):
                form.check_default()
        elif cls.retain_events is not None:
            retention.form_for(cls)
    except MessageError as error:
        return f"{cls.__qualname__}.state cannot be stored: {error}"
    except PersistError as error:
        return str(error)
    except Exception:  # noqa: BLE001 - the state's constructor may need what only an actor has
        return ""
    return ""
