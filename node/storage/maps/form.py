"""How this code writes the entries of a map, and reads those of any version."""

from collections.abc import Callable
from typing import Any

from node.errors import MessageError
from node.journal.store import Kind
from node.serialization.numpy_scalars import try_without_numpy
from node.serialization.value_paths import ROOT
from node.storage.formats import records
from node.storage.formats.state_forms import CHANGED, StateForm, version_of
from node.storage.formats.upgrades import NO_UPGRADES, Upgrades
from node.storage.maps.keys import KeyForm
from node.storage.maps.stored import ENTRIES, TAG_BYTES, Format

ReadRecord = Callable[[bytes], Any]


class MapForm:
    """A value follows the rules of a state. The constructor and methods raise `MessageError`."""

    def __init__(
        self,
        name: str,
        key_type: Any,
        value_type: Any,
        module: str,
        upgrades: Upgrades = NO_UPGRADES,
    ) -> None:
        self.name = name
        self.values = StateForm(value_type, module, upgrades)
        self.format = Format(KeyForm.of(key_type, module), self.values.kind.shape)
        self.tag = self.format.tag()

    def row_key(self, key: object, *, is_prefix: bool = False) -> bytes:
        """Return the stored form of a key. Raises `TypeError` or `ValueError`."""
        return ENTRIES + self.format.keys.encode(key, is_prefix=is_prefix)

    def describe(self, row_key: bytes) -> str:
        """Name an entry in an error."""
        return f"self.{self.name}[{self.format.key_of(row_key)!r:.80}]"

    def record(self, value: object) -> bytes:
        """Serialize a value, if it would be read as it is."""
        data = self.values.dump(value)
        try:
            self.values.check(value, data)
        except MessageError as error:
            if (plain := try_without_numpy(value)) is value:
                raise MessageError(str(error).replace(f"(at {ROOT}", "(at value")) from None
            return self.record(plain)
        return self.tag + data

    def reader(self, stored: Format, *, migrates: bool = True) -> ReadRecord:
        """Return the function that builds the values of a format."""
        kind = self.kind_of(stored)
        read = (self.values if migrates else self.values.at(version_of(kind))).reader(kind)
        return lambda record: read(records.unpack(record[TAG_BYTES:])).state

    def reads_all(self, stored: Format) -> bool:
        """Return whether one readable value of a format shows that all are."""
        return self.values.reads_all(self.kind_of(stored))

    def kind_of(self, stored: Format) -> Kind:
        """Return the kind of a format's values."""
        if stored.keys != self.format.keys:
            raise MessageError(
                f"the stored keys are {stored.keys}, and the declared ones {self.format.keys}; "
                f"the type of the keys can change only while the map is empty"
            )
        return Kind(CHANGED, stored.shape)
