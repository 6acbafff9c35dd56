"""The query that is generated for the result of each job."""

from __future__ import annotations

import socket
from dataclasses import dataclass
from typing import TypeVar

import pytest

from node import Entity, Run, job, message
from node.client.permissions import forbidden_in
from node.serialization.messages import READ_ONLY
from node.serialization.registry import wire_name
from node.serialization.schema import ANSWERS

T = TypeVar("T")


class Base(Entity[list[T]]):
    @job
    async def generic(self, run: Run) -> list[T]: ...


class Shop(Base["Receipt"], name="result-types"):
    @job
    async def later(self, run: Run) -> Receipt: ...

    @job(name="x." + "x" * 126)
    async def long(self, run: Run) -> None: ...

    @job
    async def missing(self, run: Run): ...

    @job
    async def unsupported(self, run: Run) -> socket.socket: ...

    @job
    async def undefined(self, run: Run) -> Nowhere: ...  # noqa: F821


@message("result-types.later.result")
@dataclass
class Receipt:
    number: int


@pytest.mark.parametrize(
    ("method", "name"), [("later", "Receipt"), ("generic", "list[Receipt]"), ("long", "None")]
)
def test_result_has_the_annotated_type(method, name):
    assert ANSWERS[Shop._tenure_methods[method].result].name == name


@pytest.mark.parametrize("method", ["missing", "unsupported", "undefined"])
def test_result_without_a_serializable_type_is_untyped(method):
    assert ANSWERS[Shop._tenure_methods[method].result].takes_any


def test_result_is_a_query_that_clients_may_send():
    generated = Shop._tenure_methods["later"]
    assert wire_name(generated.result) == "result-types.later:result"
    assert generated.result in READ_ONLY
    assert generated.result._tenure_job is generated.cls
    assert forbidden_in(generated.result("key")) is None
