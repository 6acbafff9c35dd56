"""Values like those that libraries return. The latest release imports this module too."""

import uuid
from typing import Literal

from pydantic import BaseModel


class Open(BaseModel, extra="allow"):
    pass


class Text(Open):
    kind: Literal["text"]
    text: str
    citations: list[str] | None = None


class Call(Open):
    name: str


class Response(Open):
    tier: Literal["auto"]
    content: list[Text | Call]


class DriverUUID(uuid.UUID):
    pass


def response():
    """An SDK validates nothing, so that it can return what a newer service sends."""
    blocks = [Text(kind="text", text="a"), Text.model_construct(kind="new", text=None, more=[1])]
    built = Response.model_construct(tier="new", content=blocks)
    object.__setattr__(built, "_request_id", "r1")
    return built


def row():
    return {"id": DriverUUID(int=7)}
