"""Check the replies that callers got during a rolling upgrade."""

from __future__ import annotations

from collections import Counter

from tests.support.rolling_upgrade import overlaps, version_of


def check_answers(cluster):
    """One cluster answered every ask once, with one instance of each actor at a time."""
    members = cluster.members
    assert {each["member"]: each["sources"] for each in cluster.named("exited")} == {
        each.name: [str(cluster.sources[version_of(each.name)])] for each in members.processes
    }
    assert cluster.named("failed") == []
    answered = cluster.named("answered")
    handled = Counter(each["request"] for each in cluster.named("handled"))
    assert handled == Counter(each["request"] for each in answered)
    assert overlaps(cluster.events) == []

    (founded,) = (line for each in members.members for line in each.seen("founded"))
    for each in members.members[1:]:
        assert [line.detail.split()[0] for line in each.seen("joined")] == [founded.detail]
