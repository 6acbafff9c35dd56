"""Field kinds of numpy's arrays and numbers. An annotation that names one has imported numpy.

An array is packed as bytes: the msgpack encoding of `[dtype, shape]`, then its items in row-major
order. A number is packed as the Python number.
"""

import sys
from typing import Any, get_args

import msgpack

from node.errors import MessageError
from node.serialization.fields import INT_MAX, INT_MIN, LARGE_BYTES_MIN, FieldKind, Large, wrong

# Only these kinds of dtype can be sent as bytes. The others hold pointers or nested fields.
_ARRAY_KINDS = "biufcmMSU"
_HEADER_BYTES_MAX = 1_024
_NUMBERS: dict[str, type] = {"b": bool, "i": int, "u": int, "f": float}
_NEEDED = ("dtype", "generic", "ndarray", "sctypeDict")


def numpy_kind(cls: type, args: tuple[Any, ...], where: str) -> FieldKind | None:
    """Return the kind of `ndarray[shape, dtype]` or of a type such as `float32`, otherwise None."""
    numpy = sys.modules.get("numpy")
    # Another thread may still be importing it.
    if numpy is None or not all(hasattr(numpy, each) for each in _NEEDED):
        return None
    if cls is numpy.ndarray:
        declared = get_args(args[1])[:1] if len(args) == 2 else ()
        item = getattr(declared[0], "__origin__", declared[0]) if declared else None
        is_checked = isinstance(item, type) and issubclass(item, numpy.generic)
        return _array_kind(numpy, item if is_checked else numpy.generic, where)
    if cls in numpy.sctypeDict.values():
        dtype = numpy.dtype(cls)
        if dtype.kind in _NUMBERS and dtype.itemsize <= 8:
            return _number_kind(numpy, cls, _NUMBERS[dtype.kind], where)
    return None


def array_bytes(array: Any) -> bytes:
    """Return the packed form of an array."""
    header: bytes = msgpack.packb([array.dtype.str, array.shape])
    return header + bytes(array.tobytes())


def _array_kind(numpy: Any, item: Any, where: str) -> FieldKind:
    def check_dtype(dtype: Any) -> None:
        if dtype.kind not in _ARRAY_KINDS:
            raise MessageError(
                f"{where}: an array of dtype {dtype} cannot be serialized; use one of numbers, "
                "booleans, times or strings of fixed width"
            )
        if not numpy.issubdtype(dtype, item):
            raise MessageError(
                f"{where}: expected an array of {item.__name__}, got one of {dtype}; use astype()"
            )

    def check(value: Any, _depth: int) -> None:
        if type(value) is not numpy.ndarray:  # a subclass would lose its mask or unit
            wrong(where, "ndarray", value)
        check_dtype(value.dtype)

    def pack_large(value: Any, _depth: int) -> object:
        data = array_bytes(value)
        return data if len(data) < LARGE_BYTES_MIN else Large(data)

    def unpack(value: Any, _depth: int) -> object:
        if type(value) is not bytes:
            wrong(where, "ndarray", value)
        try:
            header = msgpack.Unpacker(max_buffer_size=_HEADER_BYTES_MAX)
            header.feed(value[:_HEADER_BYTES_MAX])
            name, shape = header.unpack()
            check_dtype(dtype := numpy.dtype(str(name)))
            return numpy.frombuffer(value, dtype, offset=header.tell()).reshape(shape).copy()
        except MessageError:
            raise
        except Exception as error:
            raise MessageError(f"{where}: invalid ndarray ({error!r:.100})") from error

    return FieldKind(
        "ndarray",
        (numpy.ndarray,),
        (bytes,),
        check,
        unpack,
        lambda value, _depth: array_bytes(value),
        pack_large=pack_large,
        form="bytes",
    )


def _number_kind(numpy: Any, cls: Any, plain: type, where: str) -> FieldKind:
    def unpack(value: Any, _depth: int) -> object:
        if isinstance(value, cls):
            return value
        is_int = type(value) is int and INT_MIN <= value <= INT_MAX
        if type(value) is not plain and not (is_int and plain is float):
            wrong(where, cls.__name__, value)
        with numpy.errstate(over="ignore"):
            number = numpy.array(value).astype(cls)[()]
        if number.item() != value and value == value:  # NaN differs from itself
            raise MessageError(f"{where}: {cls.__name__} cannot hold {value!r} exactly")
        return number

    def check(value: object, depth: int) -> None:
        unpack(value, depth)

    def pack(value: object, _depth: int) -> object:
        return plain(value)

    types = (cls, plain)
    return FieldKind(cls.__name__, types, (plain,), check, unpack, pack, form=plain.__name__)
