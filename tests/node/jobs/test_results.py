"""What a step may return: the values of ordinary libraries, of which nothing is lost silently."""

import datetime as dt
import http.server
import json
import pathlib
import threading
import uuid
from collections import defaultdict, deque
from dataclasses import dataclass
from decimal import Decimal
from typing import Generic, TypeVar

import pytest
from pydantic import BaseModel

from node import message
from node.errors import MessageError
from node.jobs.forms import results
from node.serialization.schema import value_schema
from tests.node.jobs.library_values import Response, response
from tests.node.serialization.model_cases import load

T = TypeVar("T")


class Session(BaseModel):
    user: str = ""
    _token: object = ""


@message("results.login")
class Login(Session):
    pass


class Window(BaseModel):
    prices: deque[int]


class Page(BaseModel, Generic[T]):
    items: list[T]


@dataclass
class Export:
    session: Session


class Precise(dt.datetime):
    """Like a timestamp with nanoseconds."""

    def __eq__(self, other):
        return self is other

    __hash__ = dt.datetime.__hash__


def stored(value, annotation=None):
    schema = annotation and value_schema(annotation, "result")
    return results.replay(results.encode_step(value, schema), schema)


def with_token(token, cls=Session):
    session = cls()
    session._token = token
    return session


def everything(value):
    """Return all that a value holds, which is more than `==` compares."""
    if isinstance(value, BaseModel):
        cls = value.__pydantic_generic_metadata__["origin"] or type(value)
        return cls, everything([vars(value), value.model_extra]), value.model_fields_set
    if isinstance(value, dict):
        return {key: everything(item) for key, item in value.items()}
    return [*map(everything, value)] if isinstance(value, list) else (type(value), value)


@pytest.mark.parametrize(
    ("base", "arguments"),
    [
        (str, ["a"]),
        (int, [1]),
        (float, [1.5]),
        (bytes, [b"a"]),
        (Decimal, ["1.50"]),
        (uuid.UUID, ["0" * 32]),
        (dt.datetime, [2027, 1, 2, 3, 4, 5, 6, dt.UTC]),
        (dt.date, [2027, 1, 2]),
        (dt.time, [1, 2]),
        (dt.timedelta, [1]),
        (pathlib.PosixPath, ["/a"]),
    ],
)
def test_a_subclass_of_a_scalar_is_stored_as_that_scalar(base, arguments, caplog):
    value, plain = type("Special", (base,), {})(*arguments), base(*arguments)
    assert everything(stored(value)) == everything(plain)
    assert everything(stored({"a": [value]})) == everything({"a": [plain]})
    assert not caplog.records


def test_the_uuid_of_asyncpg_is_stored():
    from asyncpg.pgproto.pgproto import UUID

    assert everything(stored(UUID("1" * 32))) == everything(uuid.UUID("1" * 32))


@pytest.mark.parametrize("is_annotated", [False, True])
def test_a_model_that_was_not_validated_is_stored_as_it_is(is_annotated, caplog):
    value = response()
    assert everything(stored(value, (is_annotated and Response) or None)) == everything(value)
    part = Response(tier="auto", content=value.content[:1])
    assert everything(stored(part, (is_annotated and Response) or None)) == everything(part)
    assert stored(Page[Session](items=[Session()])) == Page(items=[Session()])
    assert not caplog.records


@pytest.mark.parametrize("is_annotated", [False, True])
def test_private_attributes_are_stored(is_annotated, caplog):
    """Covers I-973."""
    for value in (with_token("a"), with_token("a", Login), Export(with_token(Decimal(1)))):
        assert stored(value, type(value) if is_annotated else None) == value
    assert not caplog.records


@pytest.mark.parametrize(
    ("value", "lost"),
    [
        (with_token(threading.Lock()), "Session._token"),
        (with_token(bytes(2 << 20), Login), "Login._token"),
        ([defaultdict(list, a=[1])], "the class defaultdict"),
        (deque([1], 5), "the maxlen of a deque"),
        (Window(prices=deque([1], 5)), "the maxlen of a deque"),
        (Precise(2027, 1, 2, tzinfo=dt.UTC), "a part of a Precise"),
    ],
    ids=lambda each: each if isinstance(each, str) else "",
)
def test_what_cannot_be_stored_of_a_result_is_named_in_a_warning(value, lost, caplog):
    """Covers I-973."""
    results._warn_of_loss.cache_clear()
    stored(value)
    assert [record.lost for record in caplog.records] == [lost]


def test_a_frozendict_of_records_is_a_result():
    value = frozendict(a=Export(Session(user="ann")))
    assert repr(stored(value)) == repr(value)


def test_a_result_with_private_attributes_evolves_with_its_annotation():
    source = "class State(BaseModel):\n    cents: int = 5\n    _token: str = ''\n"
    old = load(source)
    data = results.encode_step(with_token("a", old.State), value_schema(old.State, "result"))
    del old.State

    new = load(source.replace("cents:", "__former_fields__ = {'cents': 'due'}; due:"))
    assert results.replay(data, value_schema(new.State, "result")) == with_token("a", new.State)
    retyped = load(source.replace("int = 5", "Decimal"))
    with pytest.raises(MessageError, match=r"State\.cents"):
        results.replay(data, value_schema(retyped.State, "result"))


class Plan(BaseModel):
    steps: list[str]


PLAN = '{"steps": ["a"]}'
TOOL_CALL = {"id": "t", "type": "function", "function": {"name": "f", "arguments": "{}"}}
REPLIES = {
    "/chat/completions": {
        "id": "c",
        "service_tier": "not known yet",
        "choices": [{"message": {"role": "assistant", "content": PLAN, "tool_calls": [TOOL_CALL]}}],
    },
    "/responses": {
        "id": "r",
        "text": {"format": {"type": "json_schema", "name": "p", "schema": {"type": "object"}}},
        "output": [
            {"type": "message", "content": [{"type": "output_text", "text": PLAN}]},
            {"type": "not known yet", "more": [1]},
        ],
    },
    "/v1/messages": {
        "id": "m",
        "content": [
            {"type": "text", "text": PLAN},
            {"type": "tool_use", "id": "t", "name": "f", "input": {"a": 1}},
        ],
        "container": {"id": "c", "expires_at": "2027-01-01T00:00:00Z"},
    },
}


class Service(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["content-length"]))
        self.send_response(200)
        self.send_header("content-type", "application/json")
        self.send_header("request-id", "r1")
        self.send_header("x-request-id", "r1")
        self.end_headers()
        self.wfile.write(json.dumps(REPLIES[self.path]).encode())


@pytest.fixture
def service(monkeypatch):
    monkeypatch.setenv("no_proxy", "*")
    with http.server.HTTPServer(("127.0.0.1", 0), Service) as server:
        thread = threading.Thread(target=server.serve_forever)
        thread.start()
        yield {"base_url": f"http://127.0.0.1:{server.server_port}", "api_key": "none"}
        server.shutdown()
        thread.join()


@pytest.mark.dev_extra
@pytest.mark.filterwarnings("ignore:Pydantic serializer warnings")  # of their own `parse`
def test_the_models_of_the_openai_and_anthropic_sdks_are_stored_as_they_are(service, caplog):
    import anthropic
    import openai

    chat = {"model": "m", "messages": [{"role": "user", "content": "x"}]}
    with openai.OpenAI(**service) as first, anthropic.Anthropic(**service) as second:
        values = [
            first.chat.completions.create(**chat),
            first.chat.completions.parse(**chat, response_format=Plan),
            first.responses.create(model="m", input="x"),
            first.responses.parse(model="m", input="x", text_format=Plan),
            second.messages.create(**chat, max_tokens=1),
            second.messages.parse(**chat, max_tokens=1, output_format=Plan),
        ]
    for value in [*values, values[0].choices[0].message, values[2].output, values[4].content]:
        assert everything(stored(value)) == everything(value)
    assert everything(stored(values[4], type(values[4]))) == everything(values[4])
    assert stored(values[0])._request_id == "r1"
    assert not [each for each in caplog.records if each.name.startswith("node")]
