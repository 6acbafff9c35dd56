"""The line of a member's new steps."""

import asyncio

from node.services.limits.line import ASKING_MAX, Line


async def test_steps_that_gave_up_while_waiting_take_no_place_from_those_behind_them():
    line = Line()
    groups = [[asyncio.Future() for _ in range(ASKING_MAX)] for _ in range(3)]
    asking, cancelled, behind = groups
    for turn in (*asking, *cancelled, *behind):
        line.join(turn, "shop", 0)
    for turn in cancelled:
        line.leave(turn)
    assert not any(turn.done() for turn in behind)
    for turn in asking:
        line.leave(turn)
    assert all(turn.done() for turn in behind)
