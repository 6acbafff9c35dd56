"""Describe what decides whether a type accepts a stored value, for comparison between processes."""

from node.serialization.plain_types import kinds_within
from node.serialization.schema import schema_of
from node.serialization.shapes import describe, describe_stored
from node.serialization.value_schemas import ValueSchema


def reading_rules(target: type | ValueSchema) -> list[object]:
    """Return the shape and what it omits, as values with a stable `repr`. Raises `MessageError`."""
    if isinstance(target, ValueSchema):
        rules: list[object] = [describe(target)]
        roots = [target.kind]
    else:
        rules = [describe_stored(target)]
        roots = [kind for _, kind in schema_of(target).fields]
    for kind in kinds_within(roots, schema_of):
        if kind.form == "keys":
            rules.append(kind.values)  # they say which keys are required
        elif kind.record is not None:
            rules.append([each.if_absent is None for each, _ in schema_of(kind.record).fields])
        elif kind.adapted is not None:
            rules.append(kind.adapted.validation_rules)
    return rules
