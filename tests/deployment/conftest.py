"""The image and the records that the deployment tests share."""

from __future__ import annotations

import pytest

from tests.deployment.records import APPLICATION, Records
from tests.support.containers.image import build


@pytest.fixture(scope="session")
def image(tmp_path_factory):
    return build(tmp_path_factory.mktemp("image"), APPLICATION)


@pytest.fixture
def records(tmp_path):
    return Records(tmp_path / "records")
