"""The persistence checker accepts correct histories, and names each kind of anomaly."""

import functools

import pytest

from node.testkit.campaigns.persistence_checker import Call, Event, check, checksum_after


def after(commands):
    """Return the reply of an actor whose history is these one-letter commands."""
    return len(commands), functools.reduce(checksum_after, commands, 0)


def write(commands, began_s=0.0, ended_s=9.0):
    return Call("s", commands[-1], began_s, ended_s, after(commands))


def read(commands, began_s=0.0, ended_s=9.0):
    return Call("s", "", began_s, ended_s, after(commands))


def stored(commands, stream="s"):
    return [Event(stream, seq, command) for seq, command in enumerate(commands, 1)]


def test_a_correct_history_is_counted_and_has_no_anomaly():
    calls = [
        read("", 0, 1),
        write("a", 1, 2),
        Call("s", "b", 2, 3, error="AskTimeoutError"),  # stored
        Call("s", "x", 2, 3, error="AskTimeoutError"),  # not stored
        Call("s", "y", 2, 3, error="ActorFailedError", must_fail=True),
        Call("s", "c", 2, 3, error="RefusedError"),  # a new call may succeed
        write("abc", 4, 6),
        read("ab", 5, 7),  # concurrent with c
        read("ab", 6, 7),  # began at the instant of c's reply
        write("a", 8, 9),  # a repeated key gets its first reply
        Call("other", "", 8, 9, after("")),
    ]
    verdict = check(calls, stored("abc"), [stored("abc")])
    assert verdict.describe() == []
    assert (verdict.acknowledged, verdict.reads, verdict.events) == (2, 4, 3)
    assert verdict.errors == {"AskTimeoutError": 2, "ActorFailedError": 1, "RefusedError": 1}


@pytest.mark.parametrize(
    ("anomaly", "calls", "commands"),
    [
        ("lost", [write("a"), write("ab"), write("ab")], "a"),
        ("lost", [write("a")], ""),
        ("forked", [write("a"), write("b")], "ab"),
        ("forked", [write("xb")], "ab"),  # the right position in another history
        ("repeated", [write("a")], "aba"),
        ("failed_but_stored", [Call("s", "a", 0, 1, must_fail=True)], "a"),
        ("declined_but_stored", [Call("s", "a", 0, 1, error="RefusedError")], "a"),
        ("stale", [write("a", 0, 1), read("", 2, 3)], "a"),
        ("stale", [read("a", 0, 1), read("", 2, 3)], "a"),
        ("stale", [write("ab", 0, 1), write("a", 2, 3)], "ab"),
        ("not_durable", [read("ab")], "a"),
        ("not_durable", [read("b")], "a"),
    ],
)
def test_a_wrong_reply_is_counted_once(anomaly, calls, commands):
    verdict = check(calls, stored(commands))
    assert verdict.anomalies == {anomaly: 1}
    assert len(verdict.describe()) == 1


A, B, C = stored("abc")


@pytest.mark.parametrize(
    ("seen", "is_drained", "anomalies"),
    [
        ([A, C], True, {"skipped": 1}),
        ([A, C], False, {"skipped": 1}),
        ([A], True, {"skipped": 2}),
        ([A], False, {}),
        ([A, C, B], True, {"out_of_order": 1}),
        ([A, B, B, C], True, {"out_of_order": 1}),
        ([A, B, C, Event("s", 4, "d")], True, {"out_of_order": 1}),
    ],
)
def test_a_reader_must_get_each_event_once_and_in_order(seen, is_drained, anomalies):
    assert check([], [A, B, C], [[A, B, C], seen], is_drained=is_drained).anomalies == anomalies


@pytest.mark.parametrize(
    ("commands", "is_drained", "anomalies"),
    [
        ("ar", True, {}),
        ("a", True, {"reminders_lost": 1}),
        ("a", False, {}),
        ("arr", False, {"reminders_repeated": 1}),
    ],
)
def test_a_reminder_must_commit_once(commands, is_drained, anomalies):
    events = [Event("s", 1, "a", reminder="r"), *stored(commands)[1:], *stored("r", "other")]
    verdict = check([], events, is_drained=is_drained)
    assert (verdict.anomalies, verdict.reminders) == (anomalies, 1)
