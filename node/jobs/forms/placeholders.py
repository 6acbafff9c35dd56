"""What the copy of a step's exception has in place of a value that was not stored.

A missing attribute would not do: `getattr` with a default, or a default in the class, would give
the handler another value than the first run got. None is always stored, so `is None` stays right.
"""

from typing import Any, NoReturn


class NotStoredError(RuntimeError):
    """A replay has used what a stored exception lacks.

    Handlers often expect an `AttributeError`, `KeyError`, `TypeError` or `ValueError` of a
    response, so it is none of them.
    """

    def __init__(self, what: str) -> None:
        super().__init__(
            f"{what} was not stored with the step's exception, so a replay cannot use it; catch "
            f"the exception inside the step, and raise a DomainError with what the job needs"
        )


class Placeholder:
    """Raises `NotStoredError` for every use but `repr`, which logs and debuggers need."""

    __slots__ = ("_what",)

    def __init__(self, what: str) -> None:
        self._what = what

    def __repr__(self) -> str:
        return "<not stored>"

    def __getattr__(self, name: str) -> NoReturn:
        if name.startswith("__"):  # a probe for a protocol, as by `traceback` or `copy`
            raise AttributeError(name)
        raise NotStoredError(self._what)

    def _refuse(self, *_: object, **__: object) -> Any:
        raise NotStoredError(self._what)

    __class__ = property(_refuse)  # for `isinstance` and `match`
    __bool__ = __eq__ = __hash__ = __lt__ = __le__ = __gt__ = __ge__ = _refuse
    __str__ = __format__ = __bytes__ = __index__ = __float__ = __call__ = _refuse
    __len__ = __iter__ = __contains__ = __getitem__ = __add__ = __radd__ = _refuse
