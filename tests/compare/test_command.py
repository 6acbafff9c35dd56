"""The command selects programs, and runs them on real releases."""

import pytest

from tests.compare.__main__ import main, parse
from tests.compare.catalog import all_programs
from tests.compare.events import EVENTS
from tests.compat.release import LATEST


def test_programs_subjects_and_events_have_distinct_names():
    programs = all_programs()
    names = [*(each.name for each in programs), *{each.subject for each in programs}, *EVENTS]
    assert len(names) == len(set(names))


def test_names_select_programs_subjects_and_events():
    options = parse(["feeds", "crash", "job_queue"])
    names = [each.name for each in options.programs]
    assert names == ["live_feed", "job_that_publishes", "job_queue"]
    assert options.events == ["crash"]
    assert parse(["crash"]).programs == all_programs()


def test_an_unknown_name_is_refused(capsys):
    with pytest.raises(SystemExit):
        parse(["job_queues"])
    assert "job_queues" in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.core
def test_a_release_does_not_differ_from_itself_even_with_another_seed(capsys):
    assert main(f"gather_with_one_failure --new {LATEST} --seeds 1 2 --no-cache".split()) == 0
    assert "Runs on each side: 4, differences: 0" in capsys.readouterr().out


@pytest.mark.slow
@pytest.mark.core
def test_it_reports_that_0_8_lets_another_job_into_a_begun_step(capsys):
    options = ["--old", "0.7", "--new", "0.8", "--no-cache"]
    assert main(["backoff_in_a_begun_step", "undisturbed", *options]) == 1
    difference = "replies: {'ann': 'ann', 'bob': 'bob'} -> {'ann': 'bob', 'bob': 'bob'}"
    assert difference in capsys.readouterr().out


@pytest.mark.slow
@pytest.mark.parametrize(
    ("run", "difference"),
    [
        pytest.param(
            "drawn_failures undisturbed", "'generator/gathered': 0", marks=pytest.mark.core
        ),
        ("drawn_arrivals deploy", 'aspect = "delay_s", direction = "longer", of = "quick/'),
    ],
    ids=["wrong result", "delay"],
)
def test_drawn_jobs_show_the_regressions_of_0_9(run, difference, capsys):
    assert main(f"{run} --old 0.8 --new 0.9 --no-cache".split()) == 1
    assert difference in capsys.readouterr().out
