"""Copy a value as if it had been sent to another process."""

from typing import Any

import msgpack

from node.errors import MessageError
from node.serialization.fields import ALWAYS_VALID, FieldKind

_IMMUTABLE_FORMS = frozenset({"enum", "uuid", "decimal", "date", "timedelta"})
# The data lane has the same extension code for an actor ref, so no scalar uses it.
_REF_CODE = 1
# Within one process, text need not be valid Unicode, just as no size limit applies.
_SURROGATES = "surrogatepass"


def unchanged_types(kind: FieldKind) -> frozenset[type]:
    """Return the types whose direct instances need no copy, because they arrive as they are."""
    if kind.form in ("union", "tagged", "literal"):
        return frozenset[type]().union(*map(unchanged_types, kind.parts))
    if kind.form == "any":
        return ALWAYS_VALID | {int}
    return frozenset(kind.types if kind.exact or kind.form in _IMMUTABLE_FORMS else ())


def as_received(value: object, kind: FieldKind) -> Any:
    """Return what a receiver would get. A value that cannot be sent is returned as it is."""
    refs: dict[bytes, object] = {}

    def pack_ref(ref: object) -> msgpack.ExtType:
        number = b"%d" % len(refs)
        refs[number] = ref
        return msgpack.ExtType(_REF_CODE, number)

    def unpack_extension(code: int, data: bytes) -> object:
        return refs[data] if code == _REF_CODE else msgpack.ExtType(code, data)

    packer = msgpack.Packer(default=pack_ref, unicode_errors=_SURROGATES, buf_size=256)
    try:
        kind.check(value, 0)
        data = packer.pack(value if kind.pack is None else kind.pack(value, 0))
        packed = msgpack.unpackb(
            data, ext_hook=unpack_extension, unicode_errors=_SURROGATES, strict_map_key=False
        )
        return kind.unpack(packed, 0)
    except MessageError:
        return value
