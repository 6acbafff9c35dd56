"""The stored form of a step's exception. It is part of the journal's format.

It is `[classes, text, args, fields, cause, is whole]`. The classes are `[module, qualified name]`,
from its own class upwards, and the fields are `[name, value]`. A value is a step's result in bytes,
another exception, or a list `[nil, *exceptions]`. An exception is whole if it lacks no argument or
field. Its cause need not be, because few handlers read that.

The field with an empty name is `["more", *[name or position, form]]`, for the fields and arguments
that have no such value. A form is one of `http_values`, the name of a field with the same value, or
nil for a `Placeholder`. Releases before 0.15 cannot read that field, so they lack these values.

Rebuilding calls no constructor, whose arguments are unknown, and accepts only exception classes.
"""

import contextlib
import inspect
from typing import Any, NamedTuple

from node.jobs.forms import http_values, results
from node.jobs.forms.credentials import Credentials
from node.jobs.forms.first_modules import stored_name
from node.jobs.forms.placeholders import Placeholder
from node.jobs.forms.stored_classes import find_class
from node.storage.formats import records
from node.storage.work import payloads

VALUE_BYTES_MAX = 4096
NESTED_MAX = 20  # exceptions within one
# An SDK repeats the body in its own values, and its message adds spaces and a prefix.
HTTP_VALUE_BYTES_MAX = http_values.BODY_BYTES_MAX * 3 // 2
HTTP_BYTES_MAX = 4 * http_values.BODY_BYTES_MAX  # of all responses, headers and such long values
_MORE = ""


class Rebuilt(NamedTuple):
    """A copy of an exception. Unless it `is_whole`, it lacks a value or has only a base class."""

    error: Exception
    is_whole: bool


def encode(error: Exception) -> bytes:
    """Serialize as much of an exception as possible."""
    return payloads.join(*_Describer(Credentials(error)).describe(error))


def rebuild(data: bytes, module: str) -> Rebuilt:
    """Reverse `encode`, for the code in `module`."""
    builder = _Builder(module)
    error = builder.build(records.unpack(data))
    return Rebuilt(error, builder.is_whole)


def lost_class(data: bytes, module: str) -> str:
    """Return the name of a class that `rebuild` replaces by a base class, or "" if there is none.

    That is the class of the exception, or of a member of its group.
    """
    builder = _Builder(module)
    return builder.lost_class(builder.build(records.unpack(data)))


def class_name(data: bytes) -> str:
    """Return the name of a stored exception's class."""
    return str(records.unpack(data)[0][0][1])


class _Describer:
    def __init__(self, credentials: Credentials) -> None:
        self._credentials = credentials
        self._nested = 0
        self._http_bytes = 0

    def describe(self, error: Exception) -> list[Any]:
        bases = [each for each in type(error).__mro__ if issubclass(each, Exception)]
        classes = [stored_name(each) for each in bases]
        args: list[object] = [None] * len(error.args)
        fields: list[list[Any]] = []
        more: dict[str | int, object] = {}
        large: dict[int, str] = {}  # the fields that an argument must not repeat, by their ids
        for name, value in _fields_of(error).items():
            before = self._http_bytes
            if (stored := self._part(error, name, value, more)) is not None:
                fields.append([name, stored])
            if self._http_bytes > before or (name in more and not name.startswith("__")):
                large[id(value)] = name
        for at, value in enumerate(error.args):
            if id(value) in large:
                more[at] = large[id(value)]
            else:
                args[at] = self._part(error, at, value, more)
        if more:
            fields.append([_MORE, ["more", *map(list, more.items())]])
        cause = error.__cause__
        stored = self._value(error, cause) if isinstance(cause, Exception) else None
        text = _text_of(error, self._credentials)
        return [classes, text, args, fields, stored, None not in more.values()]

    def _part(
        self, error: Exception, key: str | int, value: Any, more: dict[str | int, object]
    ) -> object:
        """Return the stored form of a field or an argument, or add it to `more` and return None."""
        try:
            if (form := http_values.describe(str(key), value, self._credentials)) is not None:
                data = payloads.join(*form)
                is_stored = not self._credentials.occur_in(data) and self._admit(len(data))
                more[key] = form if is_stored else None
            elif (stored := self._value(error, value)) is not None:
                return stored
        except Exception:  # noqa: BLE001 - a value's own code may raise anything
            more[key] = None
        more.setdefault(key, None)
        return None

    def _value(self, error: Exception, value: Any) -> object:
        """Return the form that every release reads, or None if the value has none."""
        if issubclass(type(value), Exception):
            self._nested += 1
            return self.describe(value) if self._nested <= NESTED_MAX else None
        if type(value) in (list, tuple) and value and issubclass(type(value[0]), Exception):
            return [None, *(self._value(error, each) for each in value[: NESTED_MAX + 1])]
        if type(value) is str and (masked := self._credentials.masked(value)) != value:
            if value[:VALUE_BYTES_MAX] != _text_of(error):
                return None
            value = masked  # it is the message, which handlers must be able to log
        try:
            data = results.encode(value, None)
        except Exception:  # noqa: BLE001 - a field's own code may raise anything
            return None
        if self._credentials.occur_in(data):
            return None
        if len(data) <= VALUE_BYTES_MAX:
            return data
        may_be_long = http_values.is_from_a_client(error) and len(data) <= HTTP_VALUE_BYTES_MAX
        return data if may_be_long and self._admit(len(data)) else None

    def _admit(self, size: int) -> bool:
        if self._http_bytes + size > HTTP_BYTES_MAX:
            return False
        self._http_bytes += size
        return True


def _fields_of(error: Exception) -> dict[str, object]:
    """Return an exception's attributes by name, including slots such as `OSError.errno`."""
    slots = [
        name
        for cls in type(error).__mro__
        if cls not in (BaseException, BaseExceptionGroup)
        for name, member in vars(cls).items()
        if inspect.ismemberdescriptor(member) and getattr(error, name, None) is not None
    ]
    return {name: getattr(error, name) for name in slots} | vars(error)


def _text_of(error: Exception, without: Credentials | None = None) -> str:
    try:
        text = without.masked(str(error)) if without else str(error)
        return text[:VALUE_BYTES_MAX].encode(errors="replace").decode()
    except Exception:  # noqa: BLE001 - its own code
        return ""


class _Builder:
    def __init__(self, module: str) -> None:
        self.is_whole = True
        self._module = module
        self._lost: dict[int, tuple[Exception, str]] = {}  # by the id of a copy with a base class

    def build(self, described: list[Any]) -> Exception:
        classes, text, args, fields, cause, is_whole = described
        self.is_whole &= is_whole
        owner = classes[0][1]
        stored = dict(fields)
        more = dict(stored.pop(_MORE, ["more"])[1:])
        attributes = {name: self._value(each, f"{owner}.{name}") for name, each in stored.items()}
        for name, form in more.items():
            # `traceback` reads attributes such as `__notes__`, and expects no placeholder.
            if isinstance(name, str) and not name.startswith("__"):
                attributes[name] = self._http_value(form, f"{owner}.{name}")
        if ("builtins", "SyntaxError") in map(tuple, classes):  # `traceback` also reads its slots
            attributes |= {name: None for name in more if name in vars(SyntaxError)}

        def argument(at: int) -> object:
            form, what = more.get(at), f"{owner}.args[{at}]"
            if isinstance(form, str):
                return attributes[form]
            return self._value(args[at], what) if form is None else self._http_value(form, what)

        values = tuple(map(argument, range(len(args))))
        attributes["__cause__"] = cause and _Builder(self._module).build(cause)
        for at, (module, name) in enumerate(classes):
            with contextlib.suppress(Exception):  # the class is unknown, or cannot be made so
                error = _copy(self._class_named(module, name), text, values, attributes)
                if at:
                    self._lost[id(error)] = error, classes[0][1]
                return error
            self.is_whole = False
        return Exception(text)

    def lost_class(self, error: BaseException) -> str:
        if id(error) in self._lost:
            return self._lost[id(error)][1]
        members = error.exceptions if isinstance(error, BaseExceptionGroup) else ()
        return next(filter(None, map(self.lost_class, members)), "")

    def _class_named(self, module: str, name: str) -> type[Exception]:
        found = find_class(module, name, self._module)
        if found is None or not issubclass(found, Exception):
            raise TypeError(name)
        return found

    def _value(self, stored: Any, what: str) -> object:
        """Decode an argument or a field, or else return a placeholder."""
        with contextlib.suppress(Exception):  # a deploy has changed its class
            match stored:
                case bytes():
                    return results.replay(stored, None, self._module)
                case [None, *errors]:
                    self.is_whole &= None not in errors
                    return [self._value(each, what) for each in errors if each is not None]
                case list():
                    return self.build(stored)
        return self._lacking(what)

    def _http_value(self, form: Any, what: str) -> object:
        with contextlib.suppress(Exception):  # a later release wrote it, or its library is gone
            if form is not None:
                return http_values.build(form)
        return self._lacking(what)

    def _lacking(self, what: str) -> Placeholder:
        self.is_whole = False
        return Placeholder(what)


def _copy(
    cls: type[Exception], text: str, args: tuple[Any, ...], fields: dict[str, object]
) -> Exception:
    error = _new_without_init(cls, args, fields)
    if _text_of(error) == text or inspect.ismethod(cls.__init_subclass__):
        return error
    # Its own `__str__` needs what is missing, and most handlers log the text. A class with a hook
    # gets no subclass, because that might register it.
    namespace = {"__str__": lambda _: text, "__module__": cls.__module__}
    return _new_without_init(type(cls.__name__, (cls,), namespace), args, fields)


def _new_without_init(
    cls: type[Exception], args: tuple[Any, ...], fields: dict[str, object]
) -> Exception:
    native = next(each for each in cls.__mro__ if each.__module__ == "builtins")
    error: Exception = native.__new__(cls, *args if native is ExceptionGroup else ())
    error.args = args
    for name, value in fields.items():
        object.__setattr__(error, name, value)
    return error
