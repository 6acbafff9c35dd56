"""`Fence` refuses older tokens and accepts all others."""

from __future__ import annotations

from typing import Any

import pytest

from lease import Fence, StaleTokenError


def test_an_older_token_is_refused_and_the_same_one_passes() -> None:
    fence = Fence()
    for token in (9, 9, 10, 100):
        fence.check("printer", token)
    with pytest.raises(StaleTokenError, match="token 99 of 'printer' is refused") as refused:
        fence.check("printer", 99)
    assert (refused.value.token, refused.value.highest) == (99, 100)
    assert fence.highest("printer") == 100
    fence.check("other", 1)


def test_fence_starts_from_stored_tokens() -> None:
    fence = Fence({"printer": 7})
    with pytest.raises(StaleTokenError):
        fence.check("printer", 6)
    assert fence.highest("unknown") is None


@pytest.mark.parametrize("token", ["10", 9.5, True, b"9"])
def test_non_integer_token_is_refused(token: Any) -> None:
    """As strings, "10" would be older than "9"."""
    with pytest.raises(TypeError, match="is not an integer"):
        Fence().check("printer", token)


def test_without_a_lease_there_is_no_token() -> None:
    with pytest.raises(ValueError, match="there is no token"):
        Fence().check("printer", None)
