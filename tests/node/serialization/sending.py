"""Send a value through the wire format."""

import msgpack

from node.serialization.schema import schema_of
from node.serialization.shapes import SHAPES, Shape


def sent(value, cls=None):
    schema = schema_of(type(value))
    packed = msgpack.unpackb(msgpack.packb(schema.check_and_pack(value)))
    return Shape(SHAPES[type(value)]).read(packed, cls or type(value))
