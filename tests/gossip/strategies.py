"""Hypothesis strategies for the contents of a view."""

from __future__ import annotations

from hypothesis import strategies as st

from gossip.membership import Cause, Member, NodeId, Status, Tombstone
from gossip.reachability import Record

IDS = [NodeId(f"10.0.0.{number}", 25520, 7 * number) for number in range(1, 5)]

members = st.builds(
    Member,
    id=st.sampled_from(IDS),
    name=st.sampled_from(["", "one", "two"]),
    roles=st.sampled_from([(), ("web",), ("db", "web")]),
    status=st.sampled_from([status for status in Status if status is not Status.REMOVED]),
    up_number=st.integers(0, 4),
    incarnation=st.integers(0, 4),
    record_version=st.integers(0, 3),
    types=st.sampled_from([(), ("singleton:a",)]),
    cause=st.sampled_from(list(Cause)),
)
tombstones = st.builds(
    Tombstone, id=st.sampled_from(IDS), number=st.integers(1, 5), cause=st.sampled_from(list(Cause))
)
records = st.builds(
    Record,
    observer=st.sampled_from(IDS),
    subject=st.sampled_from(IDS),
    unreachable=st.booleans(),
    version=st.integers(1, 4),
    subject_incarnation=st.integers(0, 3),
)
