"""A fixture for the tests that run on SQLite in CI, and also on PostgreSQL."""

import os

import pytest


@pytest.fixture(
    params=[
        pytest.param("sqlite", marks=[pytest.mark.slow, pytest.mark.core]),
        pytest.param("postgresql", marks=pytest.mark.postgresql),
    ]
)
def journal(request, tmp_path):
    """The URL of an empty journal of each kind."""
    if request.param == "sqlite":
        return f"sqlite:///{tmp_path}/journal.db"
    return request.getfixturevalue("server").url(f"schema=test_{os.urandom(4).hex()}")


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)])
def url(request, tmp_path, schema):
    if request.param == "sqlite":
        return f"sqlite://{tmp_path}/journal.db"
    return request.getfixturevalue("server").url(f"schema={schema}")
