"""Whom a router admits, and that its guard sees the request that the method gets."""

from datetime import datetime
from decimal import Decimal
from typing import Annotated
from uuid import UUID

import pytest
from fastapi import Depends, FastAPI, Path, Query, Security
from pydantic import AfterValidator, AliasChoices, BaseModel, Field, StrictInt, field_validator

from node import Entity, Singleton, query
from node.testkit import World
from node.web import router
from tests.node.web.claims import Budget, Claim, application, current_user, nothing
from tests.node.web.sites import EVERYTHING, JSON, WebApp, refusal, serve

ANN = {"x-user": "ann"}


@pytest.fixture(scope="module")
def shared():
    with World(seed=1, nodes="a", setup=[Claim, Budget]) as world:
        yield WebApp(world)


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


class Skip(BaseModel):
    skip: int


class SkipByName(BaseModel, validate_by_name=True):
    skip: int = Field(alias="Skip-Count")


class SkipByChoice(BaseModel):
    count: int = Field(validation_alias=AliasChoices("n", "skip"))


type Number = Annotated[int, Query()]
type Short = Annotated[str, Field(max_length=9)]


async def by_model(page: Annotated[Skip, Query()]): ...
async def by_optional_model(page: Annotated[Skip | None, Query()] = None): ...
async def by_path_model(page: Annotated[Skip, Path()]): ...
async def by_field_name(page: Annotated[SkipByName, Query()]): ...
async def by_choice(page: Annotated[SkipByChoice, Query()]): ...
async def by_alias(skip: Number): ...
async def by_inner(page: Annotated[None, Depends(by_optional_model)]): ...
async def unmarked(role: Short): ...


IN_QUERY = [by_query, by_model, by_optional_model, by_field_name, by_choice, by_alias, by_inner]
IN_PATH = [by_prefix, by_path_model]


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
        *(({"user": each}, "reads skip") for each in IN_QUERY + IN_PATH),
        ({"user": unmarked}, "any caller could set role in the URL"),
        ({"public": True, "expose": [Claim.pay]}, "fill reference"),
    ],
)
def test_an_unsafe_router_is_refused(shared, arguments, text):
    """Covers I-1811."""
    with pytest.raises(TypeError, match=text):
        router(shared.client, Claim, **{"expose": [Claim.users]} | arguments)


@pytest.mark.parametrize(
    ("guard", "query"),
    [(each, "" if each in IN_PATH else "?skip=1") for each in IN_PATH + IN_QUERY],
)
def test_an_outer_dependency_sees_no_other_argument(shared, guard, query, caplog):
    routes = router(shared.client, Claim, expose=[Claim.users], user=current_user)
    shared.app = FastAPI()
    prefix = "/1" if query else "/{skip}"
    shared.app.include_router(routes, prefix=prefix, dependencies=[Depends(guard)])
    response = shared.post(f"/1/web-claim/outer/users{query}", {"skip": 2}, headers=ANN)
    assert response.status_code == 500
    assert "reads skip from the URL" in caplog.text


@pytest.mark.parametrize("guard", IN_QUERY)
def test_a_declared_query_parameter_is_served_and_no_other(shared, guard):
    async def user(checked: Annotated[None, Depends(guard)]):
        return "ann"

    serve(shared, Claim, Claim.own_id, user=user)
    assert shared.get("/web-claim/a/own_id?skip=1").json() == "a"
    assert "valid integer" in refusal(shared.get("/web-claim/a/own_id?skip=x"))
    assert "query.page" in refusal(shared.get("/web-claim/a/own_id?skip=1&page=1"))


def test_only_an_entitys_id_may_share_its_name_with_an_argument(shared):
    async def user(id: Annotated[int, Path()]): ...  # noqa: A002

    class Shelf(Entity[int], name="web-guards.shelf"):
        @query
        def item(self, id: int) -> None: ...  # noqa: A002

    class Store(Singleton[int], name="web-guards.store"):
        @query
        def item(self, id: int) -> None: ...  # noqa: A002

    assert router(shared.client, Shelf, expose=[Shelf.item], user=user).routes
    with pytest.raises(TypeError, match="reads id"):
        router(shared.client, Store, expose=[Store.item], user=user)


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
        (int | str, "42", ["042", "+42", "42.0", "4_2"]),
        (int | str, "ann", []),
        (int | float, "42", ["042", "42.0", "4.2e1"]),
        (StrictInt, "42", ["042", "+42", "42.0", "4_2"]),
        (UUID | str, str(UUID(int=10)), [UUID(int=10).hex, str(UUID(int=10)).upper()]),
        (UUID, str(UUID(int=10)), [UUID(int=10).hex, str(UUID(int=10)).upper()]),
        (float, "0.0", ["0", "-0.0"]),
        (bool, "true", ["True", "1"]),
        (datetime, "2027-01-01T00:00:00Z", ["2027-01-01T01:00:00+01:00", "0001-01-01T00:00+01:00"]),
        (Decimal, "100", ["100.0", "1E+2", "1E+999999999"]),
        (Annotated[str, AfterValidator(lambda text: text.lower())], "ann", ["Ann"]),
    ],
)
def test_a_typed_id_has_one_spelling(shared, kind, usual, others):
    """Covers I-1810."""

    async def user(id: kind):  # noqa: A002
        return "ann"

    serve(shared, Claim, Claim.own_id, user=user)
    assert shared.get(f"/web-claim/{usual}/own_id").json() == usual
    for other in others:
        assert "path.id" in refusal(shared.get(f"/web-claim/{other}/own_id"))


@pytest.mark.parametrize("place", ["application", "inclusion"])
def test_an_id_has_one_spelling_for_an_outer_dependency(shared, place):
    """Covers I-1810."""

    async def owner(id: int): ...  # noqa: A002

    guards = {place: [Depends(owner)]}
    routes = router(shared.client, Claim, expose=[Claim.own_id], user=current_user)
    shared.app = FastAPI(dependencies=guards.get("application"))
    shared.app.include_router(routes, dependencies=guards.get("inclusion"))
    assert shared.get("/web-claim/42/own_id", headers=ANN).json() == "42"
    assert "write it as 42" in refusal(shared.get("/web-claim/042/own_id", headers=ANN))


class Address(BaseModel):
    id: int


class Handle(BaseModel):
    name: str = Field(alias="id")

    @field_validator("name")
    @classmethod
    def _lower(cls, name):
        return name.lower()


@pytest.mark.parametrize(
    ("kind", "usual", "other"),
    [
        (Annotated[Address, Path()], "7", "07"),
        (Annotated[Address, Depends()], "7", "07"),
        (Annotated[Handle, Path()], "ann", "Ann"),
        (Annotated[int | str, Path(alias="id")], "7", "+7"),
    ],
)
def test_an_id_has_one_spelling_however_a_guard_reads_it(shared, kind, usual, other):
    async def user(address: kind):
        return "ann"

    serve(shared, Claim, Claim.own_id, user=user)
    assert shared.get(f"/web-claim/{usual}/own_id").json() == usual
    assert f"write it as {usual}" in refusal(shared.get(f"/web-claim/{other}/own_id"))
    (operations,) = shared.app.openapi()["paths"].values()
    assert [each["name"] for each in operations["get"]["parameters"]] == ["id"]


def test_a_filled_key_blocks_no_call_of_the_back_end(site):
    headers = ANN | {"idempotency-key": "invoice"}
    assert site.post("/web-claim/own/pay", {"cents": 1}, headers=headers).json() == 1
    assert site.world.run(site.client.entities(Claim)["own"].pay("invoice", 9), node="web") == 9
