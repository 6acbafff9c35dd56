"""Read a value from the JSON of an edited export."""

import msgpack

from node.serialization.json_edits import packed_from_json
from node.serialization.shapes import strict_shape
from node.storage.formats.records import unpack
from node.storage.formats.state_forms import StateForm


def read(annotation, value, *old):
    form = StateForm(annotation, __name__)
    written = strict_shape(form.kind.shape).root().parts[0]
    packed = packed_from_json(value, written, "state", *(unpack(form.dump(e))[0] for e in old))
    return form.load((form.kind, msgpack.packb([packed])))
