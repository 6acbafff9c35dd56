"""The automatic key of a call that no execution repeats. It contains the time of the first copy.

That time is on the journal's clock, which members read and pass on to their clients. A host refuses
a key that is older than `VALID_S` and has no receipt. The receipt can therefore be deleted soon
after that, however late a copy arrives and whatever time the caller has put into the key.
"""

import random
import re

UNASSIGNED = "unassigned " * 100  # until the call is awaited; a host refuses a key this long
TIMEOUT_MAX_S = 300.0  # a call that may take longer gets a key without a date
VALID_S = 2 * TIMEOUT_MAX_S
EXPIRED = "expired call"  # the `type_name` of a host's refusal, whose text starts with the path
DATE = slice(1, 9)

is_dated = re.compile(rb"~[0-9a-f]{8}~[0-9a-f]{22}").fullmatch


def new_key(rng: random.Random, now_s: float | None = None) -> str:
    """Return a random key, dated if `now_s` is given. Dated keys ascend, which suits an index."""
    if now_s is None:
        return rng.randbytes(16).hex()
    return f"~{int(now_s):08x}~{rng.getrandbits(88):022x}"
