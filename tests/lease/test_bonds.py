"""A lease whose holder names a bond expires once a contender learns that the bond has ended."""

import pytest

from lease.effects import ReadStore, WriteStore
from lease.events import BondsChanged
from lease.machine import BOND
from tests.lease.pieces import Desk, record


def test_each_write_names_the_bond():
    desk = Desk()
    desk.tell(BondsChanged("a1"), 0.0)
    desk.want(0.0)
    desk.read(None, 0.1)
    assert desk.write().record.write_id.endswith(f"{BOND}a1")


@pytest.mark.parametrize(
    ("write_id", "is_taken"), [(f"w{BOND}a1", True), (f"w{BOND}a12", False), ("a1", False)]
)
def test_only_the_end_of_its_own_bond_frees_a_record(write_id, is_taken):
    """Covers I-1871."""
    desk, held = Desk(), record("4", write_id=write_id)
    desk.want(0.0)
    desk.read(held, 0.1)
    desk.tell(BondsChanged("b2", frozenset({"a1"})), 0.2)
    desk.tick(0.2)
    if isinstance(desk.order, ReadStore):
        desk.read(held, 0.3)
    assert isinstance(desk.order, WriteStore) is is_taken
    if is_taken:
        assert (desk.write().if_version, desk.write().record.token) == ("4", None)
