"""The fields of pydantic models. This module never imports pydantic unless it is given a model.

A model is packed like a dataclass, followed by the names of the fields that were set and, if it
allows them, its extra values. The receiver rebuilds it without running validators: they ran at the
sender, and need not be idempotent.
"""

from __future__ import annotations

import functools
import sys
from collections.abc import Callable
from dataclasses import replace
from typing import Annotated, Any

from node.errors import MessageError
from node.serialization.fields import Field, FieldKind, any_kind

FIELDS_SET, EXTRA = "model_fields_set", "model_extra"


def is_model(cls: type) -> bool:
    """Return whether `cls` is a pydantic 2 model."""
    module = sys.modules.get("pydantic.main")
    return module is not None and issubclass(cls, module.BaseModel) and hasattr(cls, "model_fields")


def model_fields(cls: Any) -> list[Field]:
    """Return the declared fields of a model, and then those that hold its other state."""
    found = [
        Field(
            name,
            not info.is_required(),
            functools.partial(info.get_default, call_default_factory=True),
            by_keyword=True,
        )
        for name, info in cls.model_fields.items()
    ]
    found.append(Field(FIELDS_SET, True, _none, True, read=f"sorted(o.{FIELDS_SET})"))
    if cls.model_config.get("extra") == "allow":
        found.append(Field(EXTRA, True, _none, True))
    return found


def _none() -> None:
    return None


def model_annotations(cls: Any, scope: dict[str, object]) -> dict[str, Any]:
    """Return the type of each of `model_fields`. Raises `NameError` for an undefined one."""
    if not cls.__pydantic_complete__:
        cls.model_rebuild(_types_namespace=scope or None)
    declared = {name: info.annotation for name, info in cls.model_fields.items()}
    return declared | {FIELDS_SET: list[str] | None, EXTRA: dict[str, Any] | None}


def model_builder(cls: Any, names: list[str]) -> Callable[[list[Any]], Any]:
    """Return a function that builds a model from one value for each of `model_fields`."""

    def build(values: list[Any]) -> Any:
        fields = dict(zip(names, values, strict=True))
        were_set, extra = fields.pop(FIELDS_SET), fields.pop(EXTRA, None) or {}
        known = fields.keys() | extra.keys()
        try:
            model = cls.model_construct(
                _fields_set=known if were_set is None else known & set(were_set), **extra | fields
            )
        except Exception as error:
            raise MessageError(f"{cls.__name__}: it cannot be rebuilt ({error})") from error
        return model

    return build


def holds_enum_values(cls: Any, kind: FieldKind) -> bool:
    """Return whether the model stores plain values where `kind` expects enum members."""
    return bool(cls.model_config.get("use_enum_values")) and (
        kind.form == "enum" or any(holds_enum_values(cls, part) for part in kind.parts)
    )


def adapted_kind(cls: Any, name: str, where: str) -> FieldKind:
    """The kind of a field that only pydantic can serialize, such as a URL: its JSON form.

    Raises `MessageError` if pydantic cannot do that either.
    """
    import pydantic

    info, plain = cls.model_fields[name], any_kind(where)
    annotation = Annotated[info.annotation, *info.metadata] if info.metadata else info.annotation
    config = pydantic.ConfigDict(use_enum_values=bool(cls.model_config.get("use_enum_values")))
    try:
        adapter = pydantic.TypeAdapter(list[annotation], config=config)  # type: ignore[valid-type]
    except pydantic.PydanticUserError as error:
        raise MessageError(
            f"{where}: {info.annotation} cannot be serialized, by tenure or by pydantic; use "
            f"another type"
        ) from error

    def pack(value: object, _depth: int) -> object:
        try:
            return adapter.dump_python([value], mode="json", round_trip=True, warnings="error")[0]
        except Exception as error:
            raise MessageError(f"{where}: pydantic cannot serialize it ({error})") from error

    def unpack(value: object, _depth: int) -> object:
        try:
            return adapter.validate_python([value], strict=False)[0]
        except Exception as error:
            raise MessageError(f"{where}: pydantic cannot read it ({error})") from error

    def check(value: object, depth: int) -> None:
        packed = pack(value, depth)
        plain.check(packed, depth)
        if unpack(packed, depth) != value:
            raise MessageError(
                f"{where}: a {type(value).__name__} changes when it is serialized, as a secret "
                f"does; use a plain type such as str"
            )

    return replace(
        plain,
        name=getattr(info.annotation, "__name__", str(info.annotation)),
        check=check,
        pack=pack,
        unpack=unpack,
        pack_large=None,
        inline_large=None,
        form="adapted",
    )
