"""Placeholders for what the setup would provide: the arguments of constructors, and globals.

A job may pass one on, as a step's function or argument. Anything that needs its value is refused.
"""

import ast
import contextlib
import inspect
import textwrap
from collections.abc import Callable
from typing import Any, NoReturn

from node.actors.calls.execution import EXECUTION
from node.cli.job_check.confinement import Confinement
from node.serialization.signatures import signature_of

NEEDS_SETUP = "it needs a value from the setup outside a step"
_POSITIONAL = inspect.Parameter.POSITIONAL_ONLY, inspect.Parameter.POSITIONAL_OR_KEYWORD


class Placeholders:
    """Creates placeholders. `has_served_step` is set when one is taken for a step's function."""

    def __init__(self, confinement: Confinement) -> None:
        self.has_served_step = False
        self.confinement = confinement

    def arguments(self, cls: type, *, is_sharded: bool, keeps_defaults: bool) -> tuple[object, ...]:
        """Return what to pass to a constructor, after the id of an entity."""
        parameters = signature_of(cls).parameters
        passed = [each for each in parameters.values() if each.kind in _POSITIONAL][is_sharded:]
        return tuple(
            SetupPlaceholder(self, _resolved(each.annotation, inspect.getmodule(cls)))
            for each in passed
            if each.default is each.empty or not keeps_defaults
        )

    def fill_globals(self, setup: Callable[..., object]) -> None:
        """Set the variables that the setup names in a `global` statement."""
        module = inspect.getmodule(inspect.unwrap(setup))
        with contextlib.suppress(OSError, SyntaxError, TypeError):  # it has no source
            for statement in ast.walk(ast.parse(textwrap.dedent(inspect.getsource(setup)))):
                for name in statement.names if isinstance(statement, ast.Global) else ():
                    setattr(module, name, SetupPlaceholder(self, None))


def _resolved(annotation: object, module: object) -> object:
    return getattr(module, annotation, None) if isinstance(annotation, str) else annotation


class SetupPlaceholder:
    """`model` is the annotated class or its method, whose return type decodes a stored step."""

    def __init__(self, owner: Placeholders, model: object) -> None:
        self.__owner = owner
        self.__model = model

    def __repr__(self) -> str:
        """The error of a method that rejects this value shows it, and a job may catch that."""
        if EXECUTION.get() is not None:
            self.__owner.confinement.note(NEEDS_SETUP)
        return f"<{type(self).__name__}>"

    def __getattr__(self, name: str) -> SetupPlaceholder:
        if name.startswith("_"):  # the runtime and the standard library probe for such names
            raise AttributeError(name)
        return SetupPlaceholder(self.__owner, getattr(self.__model, name, None))

    @property
    def __wrapped__(self) -> object:
        self.__owner.has_served_step = True
        return self.__model if inspect.isroutine(self.__model) else None

    def __call__(self, *_: object, **__: object) -> SetupPlaceholder:
        """A constructor may derive further services. A job's call could have run steps."""
        if EXECUTION.get() is not None:
            self._refuse()
        return SetupPlaceholder(self.__owner, None)

    def _refuse(self, *_: Any) -> NoReturn:
        self.__owner.confinement.refuse(NEEDS_SETUP)

    __getitem__ = __call__
    # Any other operator raises a `TypeError` that names this class.
    __bool__ = __contains__ = __eq__ = __format__ = __hash__ = __iter__ = __str__ = _refuse
    __aenter__ = __aexit__ = __await__ = __enter__ = __exit__ = __len__ = __setitem__ = _refuse
    __float__ = __index__ = __lt__ = __le__ = __gt__ = __ge__ = _refuse
    __add__ = __radd__ = __sub__ = __rsub__ = __mul__ = __rmul__ = _refuse
    __truediv__ = __rtruediv__ = __floordiv__ = __rfloordiv__ = _refuse
