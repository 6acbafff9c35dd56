"""Which differences fail a comparison, and which entries excuse them."""

import pytest

from tests.compare import upgrade_page
from tests.compare.intended import RISKS, Change, Entry, InvalidEntryError, read_changes
from tests.compare.report import Report

RUN = ("retried_job", "deploy")
OLD = {
    "replies": "'sent'",
    "calls": {"mail": 2},
    "effects": {"mail": 1},
    "at_once": {"mail": 1},
    "attempts": 1,
    "end_s": 20.0,
    "delay_s": {"mail": 2.0},
    "jitter_s": 0.0,
    "warnings": {"a job failed": 1},
    "exits": 0,
}
FEWER_MAILS = Entry(*RUN, "calls", "fewer", "mail")


def report_of(*entries, **new):
    changes = [Change("If you", "other", "what", "reason", "advice", entries)]
    return Report({RUN: OLD}, {RUN: OLD | new}, changes)


def read_entry(directory, entry, reason="reason", risk="other"):
    path = directory / "intended.toml"
    texts = f'what = "what"\nreason = "{reason}"\nadvice = "advice"'
    place = f'heading = "If you"\nrisk = "{risk}"'
    path.write_text(f"[[change]]\n{place}\n{texts}\ndifferences = [{entry}]")
    return read_changes(path)[0].differences[0]


def test_an_end_time_within_the_tolerance_is_no_difference():
    report = report_of(end_s=21.5, delay_s={"mail": 3.5})
    assert report.has_passed
    assert "No program makes more outside calls than before." in report.lines()


@pytest.mark.parametrize(
    ("aspect", "value", "direction"),
    [
        ("replies", "'lost'", ""),
        ("delay_s", {"mail": 9.0}, "longer"),
        ("calls", {"mail": 3}, "more"),
        ("calls", {"mail": 2, "sms": 1}, "more"),
        ("effects", {}, "fewer"),
        ("at_once", {"mail": 2}, "more"),
        ("attempts", 2, "more"),
        ("end_s", 30.0, "later"),
        ("end_s", 10.0, "earlier"),
        ("warnings", {}, "gone"),
        ("warnings", {"a job failed": 1, 'the step "mail" is slow': 1}, "new"),
        ("exits", 1, "more"),
    ],
)
def test_a_difference_fails_until_its_printed_entry_is_added(aspect, value, direction, tmp_path):
    report = report_of(**{aspect: value})
    assert not report.has_passed
    assert [(each.aspect, each.direction) for each in report.unintended] == [(aspect, direction)]
    (printed,) = (line for line in report.lines() if "program =" in line)
    assert report_of(read_entry(tmp_path, printed), **{aspect: value}).has_passed


@pytest.mark.parametrize(
    "other",
    [
        {"program": "job_queue"},
        {"event": "crash"},
        {"aspect": "at_once"},
        {"direction": "more"},
        {"of": "mai"},
        {"to": 0},
    ],
)
def test_an_entry_excuses_nothing_else(other):
    assert report_of(FEWER_MAILS._replace(**other), calls={"mail": 1}).unintended


def test_a_warning_is_matched_by_its_beginning():
    assert report_of(Entry(*RUN, "warnings", "gone", "a job"), warnings={}).has_passed


def test_an_entry_without_a_difference_fails_if_its_run_was_selected():
    report = report_of(FEWER_MAILS, FEWER_MAILS._replace(event="crash"))
    assert report.stale == [FEWER_MAILS]
    assert not report.has_passed


def test_more_calls_are_pointed_out_even_if_they_are_intended():
    report = report_of(FEWER_MAILS._replace(direction="more"), calls={"mail": 3})
    text = "\n".join(report.lines())
    assert "calls of mail: 2 -> 3" in text.partition("MORE OUTSIDE CALLS")[2]
    assert "No program" not in text


def test_a_run_that_fails_on_both_sides_does_not_pass():
    failed = {RUN: {"error": "it hangs"}}
    assert not Report(failed, failed).has_passed


@pytest.mark.parametrize(
    ("mistake", "named"),
    [
        ({"program": "*"}, "invalid program"),
        ({"event": ""}, "invalid event"),
        ({"aspect": "speed"}, "invalid aspect"),
        ({"direction": ""}, "invalid direction"),
        ({"of": ""}, "`of`"),
        ({"aspect": "replies", "direction": "", "of": ""}, "`to`"),
    ],
)
def test_a_vague_entry_is_refused(mistake, named, tmp_path):
    with pytest.raises(InvalidEntryError, match=named):
        read_entry(tmp_path, FEWER_MAILS._replace(**mistake))


def test_a_change_needs_a_reason(tmp_path):
    with pytest.raises(InvalidEntryError, match="reason"):
        read_entry(tmp_path, FEWER_MAILS, reason="")


def test_a_risk_without_a_place_on_the_page_is_refused(tmp_path):
    with pytest.raises(InvalidEntryError, match="invalid risk"):
        read_entry(tmp_path, FEWER_MAILS, risk="high")


def test_the_sections_are_replaced_and_the_rest_of_the_page_is_kept():
    places = [f"{upgrade_page.BEGIN.format(risk=risk)}\n{upgrade_page.END}" for risk in RISKS]
    empty = "before\n" + "between\n".join(places) + "after\n"
    slower = Change("If you wait", "other", "Slower.", "Why.", "Wait.", [])
    lossy = Change("If you write", "data", "Lossy.", "Why.", "Type:\n\n    this\n", [])
    written = upgrade_page.updated(empty, [slower, lossy])
    first, second = written.split("between")
    assert "#### If you write\n\nLossy.\nWhy.\n\nType:\n\n    this\n" in first
    assert "#### If you wait\n" in second
    assert written.count("####") == 2
    assert upgrade_page.updated(written, []) == empty


def test_the_upgrade_page_lists_the_intended_changes():
    page = upgrade_page.PAGE.read_text()
    current = upgrade_page.updated(page, read_changes())
    assert page == current, "run `python -m tests.compare.upgrade_page`"
