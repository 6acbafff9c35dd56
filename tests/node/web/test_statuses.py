"""A `DomainError` declares the status with which a router answers it."""

from http import HTTPStatus

import pytest
from fastapi import FastAPI

from node import DomainError, Entity, Run, command, job, query
from node.testkit import World
from node.web import router
from tests.node.web.sites import WebApp, refusal


class MissingError(DomainError, name="status-test.missing", status=HTTPStatus.NOT_FOUND):
    status: str  # a field of this name is independent of the declaration


class ExpiredError(MissingError, name="status-test.expired"):
    pass


class ClosedError(MissingError, name="status-test.closed", status=409):
    pass


class OddError(DomainError, name="status-test.odd", status=422):
    pass


class UnregisteredError(DomainError, name="status-test.unregistered", status=499):
    pass


ERRORS = {
    "missing": lambda: MissingError(status="gone"),
    "expired": lambda: ExpiredError(status="gone"),
    "closed": lambda: ClosedError(status="gone"),
    "odd": lambda: OddError("odd"),
    "unregistered": UnregisteredError,
    "plain": lambda: DomainError("no"),
}
STATUSES = dict(zip(ERRORS, [404, 404, 409, 422, 499, 409], strict=True))


class Shelf(Entity[int], name="shelf"):
    @query
    def find(self) -> None:
        raise ERRORS[self.context.entity_id]()

    @command
    def take(self) -> None:
        raise ERRORS[self.context.entity_id]()

    @command
    def order(self) -> None:
        self.fetch.start("k")

    @job
    async def fetch(self, run: Run) -> None:
        raise ERRORS[self.context.entity_id]()


@pytest.fixture(scope="module")
def site():
    with World(seed=1, nodes="a", setup=[Shelf]) as world:
        site = WebApp(world)
        site.app = FastAPI()
        expose = [Shelf.find, Shelf.take, Shelf.order, Shelf.fetch]
        site.app.include_router(router(site.client, Shelf, expose=expose, public=True))
        yield site


@pytest.mark.parametrize(("name", "status"), STATUSES.items())
def test_a_query_a_repeated_command_and_a_job_answer_with_the_declared_status(site, name, status):
    refusal(site.get(f"/shelf/{name}/find"), status)
    for _ in range(2):
        refusal(site.post(f"/shelf/{name}/take", {}, headers={"idempotency-key": "k"}), status)
    assert site.post(f"/shelf/{name}/order", {}).status_code == 200
    refusal(site.get(f"/shelf/{name}/fetch?key=k"), status)


def test_a_field_named_status_stays_a_field(site):
    assert site.get("/shelf/missing/find").json()["fields"] == {"status": "gone"}


def test_the_openapi_document_names_each_error_under_its_status(site):
    responses = site.app.openapi()["paths"]["/shelf/{id}/take"]["post"]["responses"]
    assert responses["404"]["content"] == responses["409"]["content"]
    assert "`status-test.expired`" in responses["404"]["description"]
    assert "`status-test.closed`" not in responses["404"]["description"]
    assert "The request is invalid" in responses["422"]["description"]
    assert "`status-test.odd`" in responses["422"]["description"]
    assert "`status-test.unregistered`" in responses["499"]["description"]


@pytest.mark.parametrize("status", [200, 399, 500, 503, "404", 404.0, True])
def test_only_the_status_of_a_refusal_can_be_declared(status):
    with pytest.raises(ValueError, match="from 400 to 499"):

        class WrongError(DomainError, status=status):
            pass
