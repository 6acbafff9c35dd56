"""The size of the contract's races in this project's tests."""

from __future__ import annotations

from typing import TypeVar

import pytest

from lease.conformance import LeaseStoreContract

T = TypeVar("T", bound=type[LeaseStoreContract])

RACERS, ROUNDS = 8, 20


def small_or_whole(contract: T) -> T:
    """Use the contract's full counts with `--long`, and smaller ones otherwise."""

    @pytest.fixture(autouse=True)
    def _sized(self: LeaseStoreContract, request: pytest.FixtureRequest) -> None:
        if not request.config.getoption("--long"):
            self.racers, self.race_rounds = RACERS, ROUNDS  # type: ignore[misc]

    contract._sized = _sized  # type: ignore[attr-defined]
    return contract
