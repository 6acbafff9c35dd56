"""The documented keys of the cluster's routes are among those that `tests/api` keeps working."""

import json
import re

from tests.docs.pages import ROOT, section


def test_each_key_of_the_cluster_and_its_stores_was_released():
    released = {
        (route, key.rpartition(".")[2])
        for path in ROOT.glob("tests/api/released-*.json")
        for route, keys in json.loads(path.read_text()).get("json_keys", {}).items()
        for key in keys
    }
    table = section("docs/http-api.md", "The cluster and its stores")
    documented, route = set(), ""
    for named, keys in re.findall(r"(?m)^\|(?: `(/\w+)`)? \| (`.+?) \|", table):
        route = named or route
        documented |= {(f"GET {route}", key) for key in re.findall(r"`(\w+)`", keys)}
    assert documented
    assert documented - released == set()
