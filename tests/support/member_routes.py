"""Reads a simulated member's routes, as `tenure status` and `tenure check --http` do."""

import json

from node.management.checklist.report import CHECKS
from node.management.messages import Request
from node.management.routes import Routes


def get(world, node, path, **query):
    request = Request("GET", path, "", {}, b"", query)
    return json.loads(world.run(Routes(world.system(node), None).answer(request), node=node).body)


def readiness(world, node="c"):
    rows = get(world, node, "/check", ignore=",".join(set(CHECKS) - {"readiness"}))
    return next(f"{row['status']} {row['explain']}" for row in rows if row["check"] == "readiness")


def reports(world):
    return {node.name: node.call(node.system.reporter.report) for node in world.running}
