"""Build a call from a method's name and JSON arguments, for `tenure ask`."""

import dataclasses
from typing import Any

from node.errors import MessageError
from node.methods.messages import Generated
from node.serialization.calls import KEY_FIELD
from node.serialization.json_messages import message_from_json
from node.serialization.messages import KEYED, message_class
from node.serialization.registry import wire_name

METHODS: dict[str, dict[str, Generated]] = {}
"""The methods that this process declares, by the path of their type."""


def call_from_json(path: str, method: str, arguments: str, key: str) -> object:
    """Return the message for the actor at `path`. A command that has no key gets `key`."""
    declared = METHODS.get("/".join(path.split("/", 3)[:3]), {})
    methods = {name: each for name, each in declared.items() if each.options.kind != "job"}
    renamed = (each for each in methods.values() if each.options.name == method)
    generated = methods.get(method) or next(renamed, None)
    if generated is None and message_class(method) is not None:
        return message_from_json(method, arguments)  # its wire name looks like a method
    if generated is None and method in declared and not declared[method].options.internal:
        raise MessageError(
            f"{method!r} is a job, which only a command can start; for its result, ask for "
            f"""{wire_name(declared[method].result)} '{{"key": "KEY"}}'"""
        )
    if generated is None:
        public = [name for name, each in methods.items() if not each.options.internal]
        # `tenure ask` recognizes the first three words, and tries a message of that name.
        raise MessageError(
            f"unknown message type or method {method[:200]!r}; use the name given to @message, or "
            f"one of this actor's methods: {', '.join(public) or 'none'}"
        )
    call: Any = message_from_json(str(wire_name(generated.cls)), arguments)
    if KEYED.get(type(call)) == KEY_FIELD and call.idempotency_key is None:
        return dataclasses.replace(call, idempotency_key=key)
    return call
