"""Rewrites and the records of a projection, across an upgrade and a rollback."""

import functools
import os
import subprocess
import sys

import pytest

from tests.compat import release
from tests.compat.rewrites import MODELS, PROGRAM
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.slow, pytest.mark.core]


@pytest.fixture(scope="module")
def old(tmp_path_factory):
    return os.environ | release.environment(release.extract(tmp_path_factory.mktemp("release")))


def output(program, folder, variables, *arguments):
    command = sys.executable, "-c", program, f"sqlite://{folder}/journal.db", *map(str, arguments)
    return subprocess.check_output(command, env=variables, text=True, timeout=PATIENCE_S).strip()


def test_a_release_reads_a_rewrite_and_what_it_has_handled_is_not_repeated(old, tmp_path):
    run = functools.partial(output, PROGRAM, tmp_path)
    assert run(old, 0, "ab", "") == "['a', 'b'] []"
    assert run(None, 1, "", "a") == "[] ['2 red']"
    assert run(old, 1, "c", "a") == "['c'] ['2 red']"
    assert run(None, 2, "", "abc") == "[] ['4 red', '4 red', '2 red']"


def test_an_upgrade_of_tenure_rewrites_a_state_only_if_its_class_changed(old, tmp_path):
    """A shape has all classes of a union, so a change to one affects every state."""
    run = functools.partial(output, MODELS, tmp_path)
    assert run(old | {"PYTHONHASHSEED": "1"}, "first") == "[]"
    assert run(os.environ | {"PYTHONHASHSEED": "2"}, "same") == "[]"  # its sets have another order
    # The alias stores all classes.
    assert run(None, "wider").startswith("['card', 'card-map', 'cash', 'cash-map'")
