"""The steps file of the benchmarks: instances, overlaps and gaps."""

from __future__ import annotations

import pytest

from bench.harness.steps import StepsFile, longest_gap_s, spans_of

MOVED = [
    "1.0 n1 w0 a start - - -",
    "1.1 n1 w0 a work - - 0",
    "1.5 n1 w0 a work - - 1",
    "1.6 n1 w0 a stop - - -",
    "1.7 n2 w0 b start - - -",
    "2.5 n2 w0 b work - - 2",
    "1.0 n1 w1 c start - - -",
    "1.2 n1 w1 c work - - 3",
]
KILLED = [*MOVED[:2], "2.2 n2 w0 b start - - -", "2.3 n2 w0 b work - - 1"]


@pytest.fixture
def parsed(tmp_path):
    def parse(lines):
        (tmp_path / "steps").write_text("".join(f"{line}\n" for line in lines))
        steps = StepsFile(tmp_path / "steps")
        steps.read()
        return steps

    return parse


@pytest.mark.parametrize("lines", [MOVED, MOVED[4:] + MOVED[:4]])
def test_a_move_is_not_an_overlap_whichever_member_writes_first(parsed, lines) -> None:
    steps = parsed(lines)
    assert (steps.coexisting(), steps.overlap_s()) == ([], 0)
    assert [(one.node, one.handled_at) for one in steps.by_subject()["w0"]] == [
        ("n1", [1.1, 1.5]),
        ("n2", [2.5]),
    ]


def test_starting_before_the_previous_instance_ends_is_an_overlap(parsed) -> None:
    [(older, younger)] = parsed(line.replace("1.7 n2", "1.55 n2") for line in MOVED).coexisting()
    assert (older.subject, older.name, younger.name) == ("w0", "a", "b")


@pytest.mark.parametrize(("node", "at_s", "count"), [("n1", 2.0, 0), ("n1", 2.25, 1), ("n2", 2, 1)])
def test_an_unstopped_instance_lives_until_its_node_is_killed(parsed, node, at_s, count) -> None:
    steps = parsed(KILLED)
    assert len(steps.coexisting()) == 1
    steps.killed(node, at_s)
    assert len(steps.coexisting()) == count
    assert steps.detects_injected_overlap()


def test_the_checker_detects_an_injected_overlap(parsed) -> None:
    assert parsed(MOVED).detects_injected_overlap()
    with pytest.raises(ValueError, match="no message was handled"):
        parsed(MOVED[:1]).detects_injected_overlap()


def test_gaps_respect_bounds() -> None:
    times = [1.1, 2.5, 1.5]
    assert longest_gap_s(times) == pytest.approx(1.0)
    assert longest_gap_s(times, 1.0, 1.5) == pytest.approx(0.4)
    assert longest_gap_s(times, 1.0, 9.0) == pytest.approx(6.5)


@pytest.mark.parametrize(
    ("steps", "spans"),
    [
        ([], []),
        ([1.0], [(1.0, 1.0)]),
        ([1.0, 1.4, 1.9], [(1.0, 1.9)]),
        ([1.0, 1.4, 2.0, 2.1], [(1.0, 1.4), (2.0, 2.1)]),
    ],
)
def test_a_silence_ends_a_span(steps: list[float], spans: list[tuple[float, float]]) -> None:
    assert spans_of(steps) == spans


def test_steps_are_parsed_with_token_authority_and_message_number(parsed) -> None:
    """The older instance keeps running without authority after the newer one has started."""
    steps = parsed([
        "1.0 n1 s a start 0.5 5 -", "1.1 n1 s a work 0.4 5 71", "1.2 n1 s a done 0.3 5 -",
        "2.0 n2 s b start 1 9 -", "2.1 n1 s a work 0 - 72", "2.2 n2 s b work 1 9 72",
        "2.25 n1 s a done 0 - -", "2.3 n1 s a stop 0 - -",
    ])  # fmt: skip
    assert steps.overrun_s(0.0) == pytest.approx(0.25)
    assert steps.overlap_s(2.2) == 0.0
    assert steps.overlap_s(0.0) == pytest.approx(0.1)
    assert steps.authoritative_overlap_s(0.0, 9.0) == 0.0
    assert [(one.instance, one.number, one.token) for one in steps.handled] == [
        ("a", 71, 5),
        ("a", 72, 5),
        ("b", 72, 9),
    ]


@pytest.mark.parametrize(
    ("older", "overlap_s"),
    [
        (["1.0 start 0.9"], 0.0),
        (["1.0 start 1.5"], 0.5),
        (["1.0 start 0.9", "1.5 tick 0.9"], 0.4),
        (["1.0 start 0.5", "3.0 tick 0.5"], 0.5),
        (["1.0 start inf"], 7.0),
        (["1.0 start inf", "1.9 stop inf"], 0.0),
    ],
)
def test_authority_overlap_includes_a_paused_instance(
    older: list[str], overlap_s: float, parsed
) -> None:
    """An early takeover is detected even if the old instance takes no step."""
    lines = [line.replace(" ", " n1 s a ", 1) for line in older] + ["2.0 n2 s b start inf"]
    steps = parsed(f"{line} - -" for line in lines)
    assert steps.authoritative_overlap_s(0.0, 9.0) == pytest.approx(overlap_s)


@pytest.mark.parametrize(
    ("late", "overlap_s", "overrun_s"),
    [
        (["9.0 tick 0"], 0.0, 7.0),
        (["9.0 tick 0", "9.5 child 0"], 7.5, 7.0),
        (["9.0 done 0", "9.5 tick 0"], 7.5, 7.0),
        (["9.0 tick 0.5"], 7.0, 0.0),
        (["7.0 tick 0"], 5.0, 0.0),
    ],
)
def test_only_the_step_that_a_pause_interrupted_is_an_overrun(
    parsed, tmp_path, late, overlap_s, overrun_s
) -> None:
    steps = parsed(["1.0 n1 s a start 0.5 - -", "2.0 n2 s b start 1 - -"])
    steps.resumed("n1", 8.0)
    with (tmp_path / "steps").open("a") as file:
        file.writelines(f"{line.replace(' ', ' n1 s a ', 1)} - -\n" for line in late)
    steps.read()
    assert (steps.overlap_s(), steps.overrun_s(0.0)) == (overlap_s, overrun_s)
