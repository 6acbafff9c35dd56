"""The fields of pydantic models. This module never imports pydantic unless it is given a model.

A model is packed like a dataclass, followed by the names of the fields that were set and, if it
allows them, its extra values. `building` describes how the receiver rebuilds it.
"""

from __future__ import annotations

import sys
from typing import Any

from node.serialization.fields import FieldKind

FIELDS_SET, EXTRA = "model_fields_set", "model_extra"


def is_model(cls: type) -> bool:
    """Return whether `cls` is a pydantic 2 model."""
    module = sys.modules.get("pydantic.main")
    return module is not None and issubclass(cls, module.BaseModel) and hasattr(cls, "model_fields")


def model_annotations(cls: Any, scope: dict[str, object]) -> dict[str, Any]:
    """Return the type of each field. Raises `NameError` for an undefined one."""
    if not cls.__pydantic_complete__:
        cls.model_rebuild(_types_namespace=scope or None)
    declared = {name: info.annotation for name, info in cls.model_fields.items()}
    return declared | {FIELDS_SET: list[str] | None, EXTRA: dict[str, Any] | None}


def by_alias(cls: Any, values: dict[str, Any]) -> dict[str, Any]:
    """Return the keyword arguments that give a pydantic dataclass these field values."""
    arguments: dict[str, Any] = {}
    config = cls.__pydantic_config__ if hasattr(cls, "__pydantic_config__") else {}
    for name, value in values.items():
        info = cls.__pydantic_fields__[name]
        alias = (
            (info.validation_alias or info.alias) if config.get("validate_by_alias", True) else None
        )
        alias = getattr(alias, "choices", [alias])[0] or name
        *parents, last = getattr(alias, "path", [alias])
        into = arguments
        for key in parents:
            into = into.setdefault(key, {})
        into[last] = value
    return arguments


def has_validators(cls: Any) -> bool:
    """Return whether the constructor of a pydantic dataclass may call a validator function."""
    pending, seen = [getattr(cls, "__pydantic_core_schema__", None)], set()
    if not isinstance(pending[0], dict):
        return True  # pydantic has deferred the schema
    while pending:
        node = pending.pop()
        if isinstance(node, dict | list | tuple) and id(node) not in seen:
            seen.add(id(node))
            if isinstance(node, dict) and str(node.get("type")).startswith("function-"):
                return True
            pending += node.values() if isinstance(node, dict) else node
    return False


def holds_enum_values(cls: Any, kind: FieldKind) -> bool:
    """Return whether the model stores plain values where `kind` expects enum members."""
    return bool(cls.model_config.get("use_enum_values")) and (
        kind.form == "enum" or any(holds_enum_values(cls, part) for part in kind.parts)
    )
