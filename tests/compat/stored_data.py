"""Read the files that `record.py` wrote for each release."""

from __future__ import annotations

import json
import shutil

import pytest

from tests.compat.record import FOLDERS


def recorded(data, name):
    return json.loads((data / f"{name}.json").read_text())


@pytest.fixture(params=FOLDERS)
def data(request, tmp_path):
    """A copy of the files with the key permissions of `keygen`, which Git does not store."""
    copy = shutil.copytree(FOLDERS[request.param], tmp_path / "data")
    for path in [*copy.glob("keys/*/*"), *copy.glob("*.key")]:
        path.chmod(0o600 if path.name == "secret" or path.suffix == ".key" else 0o644)
    return copy
