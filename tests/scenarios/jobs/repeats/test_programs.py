"""The verdict of each ordinary handler in `programs.py`."""

import pytest

from tests.scenarios.jobs.repeats.programs import PROGRAMS, TROUBLES, verdicts
from tests.support.marks import slow_after_first_row

CASES = [(trouble, has_blocks, "reminder") for trouble in TROUBLES for has_blocks in (False, True)]


@pytest.mark.parametrize(
    ("trouble", "has_blocks", "way"), slow_after_first_row([*CASES, ("failures", False, "outbox")])
)
def test_a_program_is_right_or_stopped_except_at_a_stated_limit(trouble, has_blocks, way):
    column = list(TROUBLES).index(trouble)
    expected = {name: each.verdicts[has_blocks][column] for name, each in PROGRAMS.items()}
    assert len(expected) == 41
    if way == "outbox":  # a refusal ends its message for good, so the poll never succeeds
        expected["poll_by_refusal"] = "s"
    assert verdicts(trouble, has_blocks=has_blocks, way=way) == expected
