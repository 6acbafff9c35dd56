"""The documented keys of the cluster's routes are among those that `tests/api` keeps working."""

import re

from tests.api import promised
from tests.docs.pages import section


def test_each_key_of_the_cluster_and_its_stores_was_released():
    released = {
        (route, key.rpartition(".")[2])
        for route, keys in promised.released()["json_keys"].items()
        for key in keys
    }
    table = section("docs/http-api.md", "The cluster and its stores")
    documented, route = set(), ""
    for named, keys in re.findall(r"(?m)^\|(?: `(/\w+)`)? \| (`.+?) \|", table):
        route = named or route
        documented |= {(f"GET {route}", key) for key in re.findall(r"`(\w+)`", keys)}
    assert documented
    assert documented - released == set()
