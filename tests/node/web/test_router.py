"""The router's calls, in front of a simulated cluster."""

from __future__ import annotations

import copy
import json
import subprocess
import sys
from typing import Annotated

import pydantic
import pytest
from fastapi import Depends, FastAPI, Query, Security
from fastapi.security import APIKeyQuery

from node import ActorRef, BlockingClient, Client, Entity, query
from node.testkit import World
from node.web import router
from node.web.routes import _scoped
from tests.node.web.claims import Address, Budget, Claim, application, current_user, nothing
from tests.node.web.sites import EVERYTHING, JSON, LINE, WebApp, refusal, serve


@pytest.fixture(scope="module")
def shared():
    """Each test uses ids of its own."""
    with World(seed=1, nodes="a", setup=[Claim, Budget]) as world:
        yield WebApp(world)


@pytest.fixture
def site(shared):
    return copy.copy(shared)  # a test may replace its application


def test_commands_queries_singletons_and_jobs_have_routes(site):
    assert site.add("routes", "ann").json() == 1
    assert site.add("routes", "bob", kind="food").headers["x-checked"] == b"routes".hex()
    assert site.post("/web-claim/routes/users", {}).json() == ["ann", "bob"]
    assert site.post("/web-claim/routes/users", {"skip": 1, "level": 2}).json() == ["bob"]
    assert site.post("/web-claim/routes/users", {"kinds": ["travel"]}).json() == ["ann"]
    assert site.post("/web-budget/spend", {"id": 3}).json() == 3
    assert site.post("/web-claim/routes/submit", {"key": "a/b"}).json() is None
    assert site.get("/web-claim/routes/settle?key=a/b").json() == "0.10"
    assert site.get("/web-claim/routes/settle?key=c").json()["type"] == "tenure.job-not-found"


def test_a_request_reaches_only_what_is_exposed_and_allowed(site):
    """Covers I-1030."""
    for name in ("hidden", "audit"):
        assert site.post(f"/web-claim/guarded/{name}").status_code == 404
    assert site.get("/web-claim/guarded/add").status_code == 405
    for path, methods in site.app.openapi()["paths"].items():
        for method in methods if path.startswith("/web-claim") else ():
            request = site.request(method, path.format(id="guarded"), headers={"x-user": "mallory"})
            assert site.world.run(request, node="web").status_code == 403, path
    assert site.add("closed").status_code == 403
    assert "body.user" in refusal(site.post("/web-claim/guarded/add", {"line": LINE, "user": "b"}))
    assert "query.user" in refusal(site.post("/web-claim/guarded/add?user=b", {"line": LINE}))
    for name in ("closed", "guarded"):
        assert site.world.run(site.client.entities(Claim)[name].users(), node="web") == []


def test_a_filled_none_replaces_the_default(site):
    serve(site, Claim, Claim.role, public=True, fill={"user": nothing})
    assert site.get("/web-claim/a/role").json() is None


class Registry(Entity[int], name="web-registry"):
    @query
    def find(self) -> ActorRef[str]: ...


def by_wrong_name(claim_id: str): ...
def indirectly(user: Annotated[str, Depends(by_wrong_name)]): ...
def by_id(id: str): ...  # noqa: A002
def without_depends(user: Address): ...
def by_roles(roles: list[str]): ...


@pytest.mark.parametrize(
    ("arguments", "text"),
    [
        ({"expose": [Claim.audit]}, "audit is internal"),
        ({"expose": ["add"]}, "cannot expose 'add'"),
        ({"expose": [Budget.spend]}, "cannot expose"),
        ({"fill": {"usr": nothing}}, "'usr'"),
        ({"user": None}, "user=None"),
        ({"user": by_wrong_name}, "could set claim_id"),
        ({"fill": {"user": indirectly}}, "could set claim_id"),
        ({"user": without_depends}, "could set user in the body"),
        ({"fill": {"user": by_roles}}, "could set roles in the body"),
        ({"cls": Budget, "expose": [Budget.spend], "user": by_id}, "reads id from the URL"),
        ({"cls": Budget, "expose": [Budget.spend], "fill": {"id": by_id}}, "could set id"),
        ({"cls": Registry, "expose": [Registry.find]}, "ActorRef"),
        ({"client": BlockingClient(seeds=["127.0.0.1:1"])}, "expected a Client"),
    ],
)
def test_an_unsafe_router_is_refused(arguments, text):
    usual = {"client": Client(seeds=["127.0.0.1:1"]), "cls": Claim, "expose": [Claim.add]}
    with pytest.raises(TypeError, match=text):
        router(**usual | {"user": current_user} | arguments)


async def by_token(
    token: Annotated[str, Query()], key: Annotated[str, Security(APIKeyQuery(name="key"))]
):
    return token


def test_a_dependency_may_declare_query_parameters(site):
    serve(site, Claim, Claim.own_id, user=by_token)
    assert site.get("/web-claim/a/own_id?token=1&key=2").json() == "a"
    parameters = site.app.openapi()["paths"]["/web-claim/{id}/own_id"]["get"]["parameters"]
    assert [e["schema"]["maxLength"] for e in parameters if e["name"] == "id"] == [256]


class Options(pydantic.BaseModel):
    token: str


class ByInstance:
    async def __call__(self, token: Annotated[str, Query()]):
        return token


async def by_model(options: Annotated[Options, Query()]):
    return options.token


async def guest():
    return "guest"


async def by_plain_token(token: str): ...


@pytest.mark.parametrize(
    ("user", "of_app", "of_inclusion"),
    [
        (guest, [Depends(by_plain_token)], []),
        (guest, [], [Depends(by_plain_token)]),
        (by_model, [], []),
        (ByInstance(), [], []),
    ],
)
def test_any_dependency_makes_a_query_parameter_known(site, user, of_app, of_inclusion):
    site.app = FastAPI(dependencies=of_app)
    routes = router(site.client, Claim, expose=[Claim.own_id], user=user)
    site.app.include_router(routes, prefix="/v1", dependencies=of_inclusion)
    assert site.get("/v1/web-claim/a/own_id?token=1").json() == "a"
    assert "query.tokne" in refusal(site.get("/v1/web-claim/a/own_id?token=1&tokne=1"))


@pytest.mark.parametrize("name", ["a/b", "/", "a/add", "50%2F", "a\nb", "é ?#", "x" * 256, ".."])
def test_any_valid_id_can_be_addressed(site, name):
    escaped = "".join(f"%{byte:02X}" for byte in name.encode())
    assert site.get(f"/web-claim/{escaped}/own_id").json() == name


def test_a_browser_can_address_an_id_of_dots(site):
    assert site.get("/web-claim/-/own_id?$id=..").json() == ".."
    assert "query.$id" in refusal(site.get("/web-claim/-/own_id?$id=closed"))
    assert "query.$id" in refusal(site.get("/web-claim/a/own_id?$id=.."))


def test_a_key_counts_once_for_each_caller(site):
    """Covers I-1031."""
    callers = ["ann", "ann", "bob", "", ""]
    assert [site.add("keys", user, "k").json() for user in callers] == [1, 1, 2, 3, 3]
    assert site.add("keys", "an", "nk").json() == 4
    assert "header.Idempotency-Key" in refusal(site.add("keys", "ann", "k", amount="1"))
    assert "header.Idempotency-Key" in refusal(site.add("keys", "ann", "k" * 257))
    headers = {"idempotency-key": _scoped("ann", "next")}
    assert "body.reference" in refusal(site.post("/web-claim/keys/pay", {}, headers=headers))
    assert site.add("keys", "ann", "next").json() == 5


def test_a_command_keeps_its_own_key(site):
    serve(site, Claim, Claim.pay, public=True, fill={"reference": current_user})

    def pay(reference, cents, key):
        headers = {"x-user": reference, "idempotency-key": key}
        return site.post("/web-claim/own/pay", {"cents": cents}, headers=headers)

    assert pay("r", 1, "first").json() == pay("r", 1, "second").json() == 1
    assert "body.reference" in refusal(pay("r", 2, "third"))
    assert "body.reference" in refusal(pay("", 1, "fourth"))


def test_an_own_key_is_required_even_if_its_default_is_none(site):
    serve(site, Claim, Claim.refund, public=True, fill={"reference": nothing})
    assert "body.reference" in refusal(site.post("/web-claim/own/refund", {}))


def test_a_filled_key_cannot_block_the_key_of_a_caller(site):
    serve(site, Claim, Claim.pay, public=True, fill={"reference": current_user})
    blocking = site.post("/web-claim/own/pay", {}, headers={"x-user": _scoped("ann", "next")})
    assert "body.reference" in refusal(blocking)


def test_a_caller_without_a_key_is_not_blamed_for_a_conflict(site):
    site.app = application(site.client, Claim.conflict)
    refusal(site.post("/web-claim/nested/conflict", {}), 500)


def test_a_refusal_has_its_name_and_fields(site):
    response = site.add("refused", amount="101")
    refusal(response, 409)
    assert response.json()["type"] == "web-test.too-high"
    assert response.json()["fields"] == {"limit": "100.00", "status": "open"}


def test_the_fields_of_a_refusal_are_written_like_a_reply(site):
    site.app = application(site.client, Claim.refuse)
    fields = site.post("/web-claim/a/refuse", {}).json()["fields"]
    assert (fields["ratio"], fields["anything"]) == (None, "_w==")
    assert fields["address"]["streetName"] == "High"


def test_a_failure_is_logged_and_reveals_nothing(site, caplog):
    response = site.post("/web-claim/failing/crash", {})
    refusal(response, 500)
    assert "secret" not in response.text
    assert "RuntimeError" not in response.text
    assert any("secret" in str(e.exc_info) for e in caplog.records if e.name == "node.web.problems")


def test_every_field_type_comes_back_as_it_was_sent(site):
    tree = {"children": [{"children": [], "size": 0}], "size": 1}
    response = site.post("/web-claim/a/echo", {"value": EVERYTHING})
    assert response.json() == EVERYTHING | {"tree": tree}


def test_a_number_loses_no_digit(site):
    digits = "0.12345678901234567890123456780"
    address = f'{{"streetName": "", "rent": {digits}}}'
    value = f'{{"money": {digits}, "address": {address}, "ratio": 1.50, "anything": [1e2]}}'
    echo = site.post("/web-claim/a/echo", content=f'{{"value": {value}}}', headers=JSON).json()
    assert (echo["money"], echo["address"]["rent"]) == (digits, digits)
    assert (echo["ratio"], echo["anything"]) == (1.5, [100.0])


@pytest.mark.parametrize(
    ("value", "field"),
    [
        ({"cuont": 1}, "cuont"),
        ({"count": True}, "count"),
        ({"count": 2**64}, "count"),
        ({"positive": 0}, "positive"),
        ({"ratio": float("nan")}, "ratio"),
        ({"name": "\ud800"}, "value"),
        ({"data": "é"}, "data"),
        ({"money": "1e9999999"}, "money"),
        ({"line": LINE | {"at": "2027-01-01T00:00:00"}}, "line.at"),
        ({"line": LINE | {"at": "2027"}}, "line.at"),
        ({"line": LINE | {"knid": "food"}}, "line.knid"),
        ({"label": {"text": "", "wieght": 1}}, "label.wieght"),
        ({"address": {"streetName": "", "rnet": 1}}, "rnet"),
        ({"tree": {"size": 1}}, "tree.size"),
        ({"entry": {"cents": 1}}, "$type"),
        ({"by_number": {"x": ""}}, "by_number"),
        ({"array": [1.5]}, "array"),
        ({"array": [70_000]}, "array"),
        ({"small": 1e300}, "small"),
        ({"anything": [2**70]}, "anything"),
        ({"anything": json.loads("[" * 200 + "]" * 200)}, "anything"),
    ],
)
def test_an_invalid_value_is_refused_by_name(site, value, field):
    content = json.dumps({"value": value})
    assert field in refusal(site.post("/web-claim/a/echo", content=content, headers=JSON))


@pytest.mark.parametrize(
    "number", ["NaN", "1e999", "1e-999999", "0e999999", pytest.param("1." + "0" * 5000, id="long")]
)
def test_a_number_beyond_any_float_is_refused_by_name(site, number):
    """An `int` of a model would compute all of its digits, for hours if the exponent is long."""
    for field in ("anything", "money"):
        content = f'{{"value": {{"{field}": {number}}}}}'
        assert field in refusal(site.post("/web-claim/a/echo", content=content, headers=JSON))


def test_an_invalid_request_is_refused_by_name(site):
    for content in (b"{", b"\xff", b"[" * 100_000, b"1" * 5000, b"1e" + b"9" * 30, b"[]"):
        assert "body" in refusal(site.post("/web-claim/a/echo", content=content, headers=JSON))
    assert "Content-Type" in refusal(site.post("/web-claim/a/users", content=b"{}"), 415)
    assert "query.skpi" in refusal(site.get("/web-claim/a/own_id?skpi=1"))
    assert "query.after" in refusal(site.get("/web-claim/a/news?after=x"))
    for name in ("", "x" * 257):
        assert "path.id" in refusal(site.get(f"/web-claim/{name}/own_id"))


@pytest.mark.parametrize(("headers", "read"), [({}, 3), ({"content-length": "50000000"}, 0)])
def test_a_large_body_is_refused_before_it_is_read(site, headers, read):
    sent = []

    async def chunks():
        for number in range(100):
            sent.append(number)
            yield b" " * 500_000

    response = site.post("/web-claim/a/users", content=chunks(), headers=JSON | headers)
    assert "1048576 bytes" in refusal(response, 413)
    assert len(sent) == read


def test_the_document_has_the_docstrings_and_no_filled_parameter(site):
    document = site.app.openapi()
    paths, schemas = document["paths"], document["components"]["schemas"]
    assert paths["/web-claim/{id}/add"]["post"]["description"] == "Add a line to the claim."
    assert schemas["LineInput"]["description"] == "One expense."
    assert [*schemas["ClaimAddArguments"]["properties"]] == ["line"]
    assert schemas["LineInput"]["required"] == ["amount", "at"]
    assert schemas["Line"]["required"] == ["amount", "at", "kind"]
    assert [*paths["/web-claim/{id}/echo"]] == ["post"]
    parameters = paths["/web-claim/{id}/add"]["post"]["parameters"]
    assert sorted(each["name"] for each in parameters) == ["Idempotency-Key", "id", "x-user"]
    stream = paths["/web-claim/{id}/news"]["get"]["responses"]["200"]["content"]
    assert stream["text/event-stream"]["schema"]["contentSchema"]["$ref"].endswith("/Line")


def test_fastapi_is_needed_only_for_the_router():
    code = "import sys; sys.modules['fastapi'] = None; import node; import node.web"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=120)
    assert done.stderr.endswith("run `pip install fastapi`\n")
