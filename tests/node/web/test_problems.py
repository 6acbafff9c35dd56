"""A refusal reveals no more than its fields' JSON."""

import pydantic
import pytest

from node import DomainError
from node.serialization.domain_errors import decode_error, encode_error
from node.web.problems import response_to


class Profile(pydantic.BaseModel):
    name: str
    password: str = pydantic.Field(exclude=True)


class TakenError(DomainError, name="web-test.taken"):
    by: list[Profile]


class BuiltError(TakenError, name="web-test.built"):
    def __init__(self, by):
        self.by = by


class WordedError(TakenError, name="web-test.worded"):
    def __str__(self):
        return f"taken by {self.by}"


@pytest.mark.parametrize("cls", [TakenError, BuiltError, WordedError])
@pytest.mark.parametrize("is_known", [True, False])
def test_a_refusal_reveals_no_excluded_field(cls, is_known):
    form = encode_error(cls([Profile(name="ann", password="secret")]))
    if not is_known:
        form[2] = ["web-test.of-a-later-version"]
    response = response_to(decode_error(form))
    assert response.status_code == 409
    assert b"secret" not in response.body
    assert (b"ann" in response.body) == is_known
