"""Fixtures that the tests of several lease stores share."""

from __future__ import annotations

import contextlib

import pytest

from tests.support.patience import open_urls_patiently
from tests.support.servers.apiserver import ApiServer
from tests.support.servers.fake_apiserver import FakeApiServer


@pytest.fixture(autouse=True)
def _patient_stores(monkeypatch):
    open_urls_patiently(monkeypatch)


@pytest.fixture(scope="session")
def server(tmp_path_factory):
    """A real Kubernetes API server."""
    running = ApiServer(tmp_path_factory.mktemp("apiserver"))
    try:
        yield running.start()
    finally:
        running.stop()


@pytest.fixture
async def fake(tmp_path):
    """An in-process stand-in for the API server."""
    running = await FakeApiServer(tmp_path).start()
    yield running
    await running.stop()


@pytest.fixture
async def opened():
    from tests.lease.http_stores import Opened

    async with contextlib.AsyncExitStack() as stack:
        yield Opened(stack)
