"""Whom a router admits, and that its guard sees the request that the method gets."""

from datetime import datetime
from decimal import Decimal
from typing import Annotated
from uuid import UUID

import pytest
from fastapi import Depends, FastAPI, Path, Query, Security
from pydantic import AfterValidator

from node.testkit import World
from node.web import router
from tests.node.web.claims import Budget, Claim, application, current_user, nothing
from tests.node.web.sites import EVERYTHING, JSON, Site, refusal, serve

ANN = {"x-user": "ann"}


@pytest.fixture(scope="module")
def shared():
    with World(seed=1, nodes="a", setup=[Claim, Budget]) as world:
        yield Site(world)


@pytest.fixture
def site(shared):
    shared.app = application(shared.client, Claim.forget, Claim.news)
    return shared


@pytest.mark.parametrize(
    ("name", "status"), [(None, 403), ("", 403), (False, 403), (True, 500), (7, 500), (b"a", 500)]
)
def test_only_a_non_empty_string_admits(shared, name, status):
    filled = []

    async def user():
        return name

    async def fill():
        filled.append(name)

    serve(shared, Claim, Claim.add, Claim.news, Claim.settle, user=user, fill={"user": fill})
    assert shared.add("denied").status_code == status
    for path in ("news", "settle?key=k", "settle"):
        assert shared.get(f"/web-claim/denied/{path}").status_code == status
    assert shared.world.run(shared.client.entities(Claim)["denied"].users(), node="web") == []
    assert not filled


async def by_query(skip: Annotated[int, Query()]): ...
async def by_prefix(skip: Annotated[int, Path()]): ...


@pytest.mark.parametrize(
    ("arguments", "text"),
    [
        ({}, "exactly one"),
        ({"public": "no"}, "exactly one"),
        ({"user": "ann"}, "exactly one"),
        ({"user": current_user, "public": True}, "exactly one"),
        ({"user": Depends(current_user)}, "write user=current_user"),
        ({"user": Annotated[str, Depends(current_user)]}, "write user=current_user"),
        ({"user": Security(current_user, scopes=["admin"])}, "write user=scoped.*scopes="),
        ({"public": True, "fill": {"by": Depends(nothing)}}, "write fill={'by': nothing}"),
        ({"public": True, "fill": {"by": "ann"}}, "invalid fill for 'by'"),
        ({"user": by_query}, "reads skip"),
        ({"user": by_prefix}, "reads skip"),
        ({"public": True, "expose": [Claim.pay]}, "fill reference"),
    ],
)
def test_an_unsafe_router_is_refused(shared, arguments, text):
    with pytest.raises(TypeError, match=text):
        router(shared.client, Claim, **{"expose": [Claim.users]} | arguments)


@pytest.mark.parametrize(("guard", "query"), [(by_prefix, ""), (by_query, "?skip=1")])
def test_an_outer_dependency_sees_no_other_argument(shared, guard, query, caplog):
    routes = router(shared.client, Claim, expose=[Claim.users], user=current_user)
    shared.app = FastAPI()
    prefix = "/1" if query else "/{skip}"
    shared.app.include_router(routes, prefix=prefix, dependencies=[Depends(guard)])
    response = shared.post(f"/1/web-claim/outer/users{query}", {"skip": 2}, headers=ANN)
    assert response.status_code == 500
    assert "reads skip from the URL" in caplog.text


def test_arguments_come_only_from_a_json_body(site):
    assert site.add("body", "ann").json() == 1
    form = "application/x-www-form-urlencoded"
    for kind in ("text/plain", "multipart/form-data", form, f"{form},a+json", f"{form} +json"):
        headers = ANN | {"content-type": kind}
        refusal(site.post("/web-claim/body/forget", headers=headers))
        refusal(site.post("/web-claim/body/forget", content="{}", headers=headers), 415)
    refusal(site.post("/web-claim/body/forget", content="null", headers=ANN | JSON))
    refusal(site.post("/web-claim/body/users?skip=1", {}, headers=ANN))
    refusal(site.get("/web-claim/body/settle?key=a", json={"key": "b"}, headers=ANN))
    assert site.get("/web-claim/body/users?skip=1", headers=ANN).status_code == 405
    assert site.get("/web-claim/body/own_id", headers=ANN).json() == "body"
    assert site.post("/web-claim/body/users", {}, headers=ANN).json() == ["ann"]
    echo = site.post("/web-claim/body/echo", {"value": EVERYTHING | {"tree": None}}, headers=ANN)
    assert echo.json() == EVERYTHING | {"tree": None}


@pytest.mark.parametrize(
    ("kind", "usual", "others"),
    [
        (int, "42", ["042", "+42", "42.0", "4_2", "%2042", "x"]),
        (UUID, str(UUID(int=10)), [UUID(int=10).hex, str(UUID(int=10)).upper()]),
        (float, "0.0", ["0", "-0.0"]),
        (bool, "true", ["True", "1"]),
        (datetime, "2027-01-01T00:00:00Z", ["2027-01-01T01:00:00+01:00", "0001-01-01T00:00+01:00"]),
        (Decimal, "100", ["100.0", "1E+2", "1E+999999999"]),
        (Annotated[str, AfterValidator(lambda text: text.lower())], "ann", ["Ann"]),
    ],
)
def test_a_typed_id_has_one_spelling(shared, kind, usual, others):
    async def user(id: kind):  # noqa: A002
        return "ann"

    serve(shared, Claim, Claim.own_id, user=user)
    assert shared.get(f"/web-claim/{usual}/own_id").json() == usual
    for other in others:
        assert "path.id" in refusal(shared.get(f"/web-claim/{other}/own_id"))


def test_a_filled_key_blocks_no_call_of_the_back_end(site):
    headers = ANN | {"idempotency-key": "invoice"}
    assert site.post("/web-claim/own/pay", {"cents": 1}, headers=headers).json() == 1
    assert site.world.run(site.client.entities(Claim)["own"].pay("invoice", 9), node="web") == 9
