"""Share one PostgreSQL server, and let members in the test's own process tolerate stalls."""

import pytest

from tests.postgresql.conftest import _environment, server
from tests.support.patience import NEVER_S, patient_members

__all__ = ["_environment", "patient_members", "server"]


@pytest.fixture(autouse=True)
def _keep_recorded_data(monkeypatch):
    """A member would soon delete the old receipts, and the names of subscribers that are gone."""
    monkeypatch.setattr("node.storage.commits.cleaning.CLEAN_EVERY_S", 2 * NEVER_S)
    for module in ("rosters", "hosted_feed"):  # the first imports it from the second
        monkeypatch.setattr(f"node.services.feeds.host.{module}.GRACE_S", NEVER_S)
