"""The public contract fails for a store that breaks the timing of a lease."""

from __future__ import annotations

import dataclasses

import pytest
import pytest_asyncio

from lease import LeaseUnavailableError, MemoryStore, conformance


class RefusesRenewals(MemoryStore):
    async def write(self, record, *, if_version):
        if record.holder and record.token is not None:
            raise LeaseUnavailableError("renewals are refused")
        return await super().write(record, if_version=if_version)


class KeepsLeasesLonger(MemoryStore):
    async def write(self, record, *, if_version):
        longer = dataclasses.replace(record, ttl_s=record.ttl_s + 1.2)
        return await super().write(longer, if_version=if_version)


@pytest_asyncio.fixture
async def contract(store, monkeypatch):
    class Contract(conformance.LeaseStoreContract):
        ttl_s = 0.3

        async def make_store(self):
            return store

    monkeypatch.setattr(conformance, "ATTEMPTS", 2)
    made = Contract()
    made.name, made._stores, made._contenders = "broken", [], []
    yield made
    for contender in made._contenders:
        await contender.lease.close()


@pytest.mark.slow
@pytest.mark.parametrize("store", [RefusesRenewals()])
async def test_a_lease_that_expires_although_it_is_renewed_fails(contract):
    with pytest.raises(AssertionError, match="expired in each of 2 attempts"):
        await contract.test_a_renewed_lease_outlasts_its_ttl()


@pytest.mark.slow
@pytest.mark.parametrize("store", [KeepsLeasesLonger()])
async def test_a_late_takeover_fails(contract):
    with pytest.raises(AssertionError, match="a successor waited"):
        await contract.test_after_a_crash_the_ttl_frees_it()
