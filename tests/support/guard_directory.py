"""A temporary directory that can hold guard files, which a container's own layer cannot."""

import tempfile
from pathlib import Path

import pytest

from node.control.crash_guard.proof import check_directory


@pytest.fixture
def local_tmp_path(tmp_path):
    """`tmp_path`, or a directory in /dev/shm if its file system gives no proof."""
    try:
        check_directory(tmp_path)
    except OSError:
        with tempfile.TemporaryDirectory(dir="/dev/shm") as directory:
            yield Path(directory)
    else:
        yield tmp_path
