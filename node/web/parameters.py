"""Ask FastAPI which parameters a route's dependencies read, and which values they get.

A copy of its rules would let a guard see another request than the router has checked. These
functions of FastAPI are undocumented, so `pyproject.toml` admits only tested versions.
"""

from collections.abc import Iterator, Mapping
from typing import Any, Literal, NamedTuple

from fastapi import params
from fastapi.dependencies.models import Dependant
from fastapi.dependencies.utils import (
    _get_param_aliases,
    _get_param_info,
    get_flat_params,
    get_typed_signature,
    request_params_to_args,
)
from fastapi.security import APIKeyQuery

Place = Literal["path", "query", "header"]


class Reader(NamedTuple):
    """A parameter that reads `name`. `field` is one of its model's fields, or the parameter."""

    name: str
    parameter: Any
    field: Any

    @property
    def is_plain_text(self) -> bool:
        """Whether the dependency gets the text unchanged."""
        info = self.parameter.field_info
        return info.annotation is str and not info.metadata

    def value_in(self, given: Mapping[str, str]) -> object:
        """Return what the dependency will get. Raises `LookupError` if FastAPI refuses it."""
        value = request_params_to_args([self.parameter], given)[0][self.parameter.name]
        return value if self.field is self.parameter else getattr(value, self.field.name)


def dependencies_of(dependant: Dependant) -> Iterator[Dependant]:
    """Yield the dependencies of a route, at any depth."""
    for inner in dependant.dependencies:
        yield from dependencies_of(inner)
        yield inner


def readers_of(dependant: Dependant, place: Place) -> Iterator[Reader]:
    """Yield what one function reads in a part of the request."""
    for parameter in getattr(dependant, f"{place}_params"):
        for field in get_flat_params(Dependant(query_params=[parameter])):
            yield from (Reader(name, parameter, field) for _, name in _get_param_aliases(field))


def names_of(dependant: Dependant, place: Place) -> set[str]:
    """Return the names that one function reads in a part of the request."""
    names = {each.name for each in readers_of(dependant, place)}
    if place == "query" and isinstance(dependant.call, APIKeyQuery):  # it has no field
        names.add(dependant.call.model.name)
    return names


def names_in_route(route: Dependant, place: Place) -> set[str]:
    """Return the names that a route and its dependencies read in a part of the request."""
    return {name for each in (route, *dependencies_of(route)) for name in names_of(each, place)}


def unmarked_in_query(dependant: Any) -> Iterator[str]:
    """Yield the parameters that FastAPI reads from the query only because they have no marker."""
    for field in dependant.query_params:
        parameter = get_typed_signature(dependant.call).parameters[field.name]
        annotation = getattr(parameter.annotation, "__value__", parameter.annotation)  # `type X =`
        marks = parameter.default, _get_param_info(annotation)[1]
        if not any(isinstance(each, params.Query) for each in marks):
            yield field.name
