"""The actor classes of an application, as far as they are known without running its setup."""

from collections.abc import Sequence

from node.actors.declaring.spawning import is_persistent
from node.cli.application import import_application, load_application
from node.errors import SettingsError
from node.management.checklist.stored_data import StoredType
from node.methods.hosting import classes_of, imported_classes
from node.placement.entities.declaration import EntityType


def load_classes(spec: str, actors: Sequence[str]) -> tuple[dict[StoredType, type], bool]:
    """Return the class of each type, and whether a setup decides which of them are hosted."""

    load_application(spec)
    module, name = import_application(spec), spec.partition(":")[2]
    hosted = classes_of(getattr(module, name) if name else module)
    classes: dict[StoredType, type] = {
        StoredType(cls._tenure_type.name, isinstance(cls._tenure_type, EntityType)): cls
        for cls in (imported_classes(module) if hosted is None else hosted)
    }
    for given in actors:
        type_name, _, place = given.partition("=")
        actor = getattr(import_application(place), place.partition(":")[2], None)
        if not (isinstance(actor, type) and is_persistent(actor)):
            raise SettingsError(f"--actor {given}: expected the class of a durable actor")
        classes |= {StoredType(type_name, is_sharded): actor for is_sharded in (False, True)}
    return classes, hosted is None
