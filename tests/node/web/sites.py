"""Sends HTTP requests to a router in front of a simulated cluster."""

from __future__ import annotations

import httpx
from fastapi import FastAPI

from node.web import router
from tests.node.web.claims import Claim, application

LINE = {"amount": "19.90", "at": "2027-01-01T00:00:00+02:00", "kind": "travel"}
JSON = {"content-type": "application/json"}
EVERYTHING = {
    "nothing": None,
    "flag": True,
    "count": 2**64 - 1,
    "positive": 2,
    "ratio": 0.1,
    "name": "é😀",
    "data": "/+8=",
    "money": "0.12345678901234567890123456789012345670",
    "uuid": "00000000-0000-0000-0000-000000000007",
    "path": "/a/b",
    "host": "127.0.0.1",
    "network": "::1/128",
    "day": "2027-01-31",
    "time": "09:30:00",
    "span": "PT1.5S",
    "line": LINE,
    "level": 2,
    "choice": 2,
    "numbers": [-(2**63)],
    "pair": ["a", "1.0"],
    "tags": ["a"],
    "points": [[1, 2]],
    "by_number": {"1": "AA=="},
    "by_level": {"2": "high"},
    "by_point": [[[1, 2], 3]],
    "ordered": {"b": 1, "a": 2},
    "counts": {"a": 2},
    "queue": [1, 2],
    "sequence": ["a"],
    "label": {"text": "a"},
    "address": {"streetName": "High", "rent": "1.10"},
    "tree": {"children": [{"children": []}]},
    "page": {"items": ["2027-01-31"]},
    "entry": {"$type": "web-test.debit", "cents": 1},
    "either": "7",
    "array": [[1, 2], [3, 4]],
    "small": 0.5,
    "anything": {"a": [1.5, None]},
}


class WebApp:
    """Sends requests to an application in the process of its client."""

    def __init__(self, world, **settings):
        self.world = world
        self.client = world.until_all_up().client("web", **settings)
        self.app = application(self.client, Claim.crash, Claim.hang, Claim.news, Claim.typing)

    async def request(self, method, path, **options):
        transport = httpx.ASGITransport(self.app)
        async with httpx.AsyncClient(transport=transport, base_url="http://app") as http:
            return await http.request(method, path, **options)

    def get(self, path, **options):
        return self.world.run(self.request("GET", path, **options), node="web")

    def post(self, path, body=None, **options):
        return self.world.run(self.request("POST", path, json=body, **options), node="web")

    def add(self, claim, user="", key=None, **line):
        headers = {"x-user": user} | ({} if key is None else {"idempotency-key": key})
        return self.post(f"/web-claim/{claim}/add", {"line": LINE | line}, headers=headers)


def serve(site, cls, *expose, **options):
    """Replace the application of `site` by one with a single router."""
    site.app = FastAPI()
    site.app.include_router(router(site.client, cls, expose=expose, **options))


def refusal(response, status=422):
    assert response.status_code == status, response.text
    assert response.headers["content-type"] == "application/problem+json"
    assert response.json()["status"] == status
    return response.json()["detail"]
