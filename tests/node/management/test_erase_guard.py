"""The views in which the members' replies do not prove that a type is unused."""

import pytest

from gossip.membership import Member, MembershipView, NodeId, Status
from node.management.messages import RequestError
from node.management.retiring.guard import Replies, check_unused

A, B = NodeId("127.0.0.1", 1, 1), NodeId("127.0.0.1", 2, 2)


@pytest.mark.parametrize("status", [each for each in Status if each is not Status.UP])
def test_the_reply_of_a_member_that_is_not_up_proves_nothing(status):
    view = MembershipView(A, 1, (Member(A, status=Status.UP), Member(B, status=status)))
    with pytest.raises(RequestError, match=f"{B.address} is {status.name.lower()}"):
        check_unused("retired", view, Replies({A, B}, set()))


def test_a_member_that_has_not_joined_knows_no_hosts():
    with pytest.raises(RequestError, match="has not joined"):
        check_unused("retired", None, Replies({A}, set()))
