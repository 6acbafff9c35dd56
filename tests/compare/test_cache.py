"""A cached observation is used only while its inputs are unchanged."""

import shutil

import pytest

from tests.compare.cache import HARNESS, Cache
from tests.compat.release import ROOT

RUN = ("retried_job", "crash")
PROGRAMS = "tests/compare/programs/jobs.py"


@pytest.fixture(autouse=True)
def _one_cached_run(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    Cache("commit", "jobs", 1).put(RUN, {"exits": 0})


def test_another_commit_seed_or_python_has_its_own_results(monkeypatch):
    assert Cache("commit", "jobs", 1).get(RUN) == {"exits": 0}
    assert Cache("other", "jobs", 1).get(RUN) is None
    assert Cache("commit", "jobs", 2).get(RUN) is None
    monkeypatch.setattr("sys.version", "other")
    assert Cache("commit", "jobs", 1).get(RUN) is None


@pytest.mark.parametrize("edited", [PROGRAMS, "tests/compare/events.py"])
def test_another_checkout_shares_the_results_until_it_is_edited(edited, tmp_path):
    for path in (*HARNESS, PROGRAMS):
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / path, tmp_path / path)
    assert Cache("commit", "jobs", 1, tmp_path).get(RUN)
    (tmp_path / edited).write_text("")
    assert Cache("commit", "jobs", 1, tmp_path).get(RUN) is None


def test_a_failed_run_is_not_kept():
    cache = Cache("other", "jobs", 1)
    cache.put(RUN, {"error": "it hangs"})
    assert cache.get(RUN) is None
