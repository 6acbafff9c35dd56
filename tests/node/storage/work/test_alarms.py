"""`Alarms` agrees with a sorted list."""

import random
from math import inf

from node.storage.work import alarms


def test_alarms_ring_in_order_of_time_and_then_of_arming(monkeypatch):
    monkeypatch.setattr(alarms, "CHUNK_MAX", 4)
    rng, real, armed, taken = random.Random(1), alarms.Alarms(), {}, set()
    for serial in range(3000):
        key = b"%d" % rng.randrange(80)
        armed.pop(key, None)
        taken.discard(key)
        match rng.choice(["arm", "arm", "arm", "take", "withhold", "remove"]):
            case "arm":
                armed[key] = rng.randrange(30), serial
                real.arm(key, armed[key][0], is_delayed=False)
            case "take":
                taken.add(key)
                real.take(key)
            case other:
                getattr(real, other)(key)
        time = rng.randrange(30)
        expected = [key for key in sorted(armed, key=armed.get) if armed[key][0] <= time]
        assert list(real.until(time)) == expected
        assert real.next_at == min(armed.values(), default=[inf])[0]
        assert real.room == alarms.UNDER_WAY_MAX - len(taken)
