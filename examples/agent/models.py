"""Language models. The members choose one by their environment variables:

- `MODEL_URL`: the base URL of an OpenAI-compatible API, such as `http://127.0.0.1:8080/v1`.
  Without it, a stand-in answers.
- `MODEL_NAME` and `MODEL_KEY`: the model, and the API key if the server needs one.
- `MODEL_CONTINUES=1`: the model can continue a half-finished answer. A server must accept
  `continue_final_message` for that, as vLLM does.
"""

import asyncio
import json
import os
from collections.abc import AsyncIterator
from dataclasses import dataclass, field
from typing import Protocol

import aiohttp

Messages = list[dict[str, str]]


class Model(Protocol):
    """Streams an answer. If the last message is the assistant's, it streams the rest of that."""

    can_continue: bool

    def stream(self, messages: Messages) -> AsyncIterator[str]:
        """Yield the answer in pieces."""


@dataclass
class StandIn:
    """Repeats the question and counts, at the pace of a small model."""

    can_continue: bool = True
    count: int = 80

    async def stream(self, messages: Messages) -> AsyncIterator[str]:
        begun = messages[-1]["content"] if messages[-1]["role"] == "assistant" else ""
        question = messages[-2 if begun else -1]["content"]
        numbers = " ".join(map(str, range(1, self.count + 1)))
        rest = f"You asked: {question} I can only count: {numbers} ".removeprefix(begun)
        for word in rest.split(" ")[:-1]:
            await asyncio.sleep(0.1)
            yield f"{word} "


@dataclass
class OpenAiCompatible:
    """Calls `/chat/completions`. Any error uses one of the job's attempts."""

    url: str
    name: str
    key: str = field(default="", repr=False)
    can_continue: bool = False

    async def stream(self, messages: Messages) -> AsyncIterator[str]:
        body = {"model": self.name, "messages": messages, "stream": True}
        if messages[-1]["role"] == "assistant":
            body |= {"continue_final_message": True, "add_generation_prompt": False}
        headers = {"Authorization": f"Bearer {self.key}"} if self.key else {}
        timeout, url = aiohttp.ClientTimeout(sock_read=120), f"{self.url}/chat/completions"
        async with (
            aiohttp.ClientSession(timeout=timeout, raise_for_status=True) as http,
            http.post(url, json=body, headers=headers) as response,
        ):
            async for line in response.content:
                name, _, data = line.partition(b":")
                if name != b"data":
                    continue
                if data.strip() == b"[DONE]":
                    return
                for choice in json.loads(data)["choices"]:
                    if text := choice["delta"].get("content"):
                        yield text
        raise ConnectionError("the model's stream ended before the answer was complete")


def from_environment() -> Model:
    """Return the model that the environment variables describe."""
    get = os.environ.get
    if url := get("MODEL_URL", "").rstrip("/"):
        can_continue = get("MODEL_CONTINUES") == "1"
        return OpenAiCompatible(url, get("MODEL_NAME", ""), get("MODEL_KEY", ""), can_continue)
    return StandIn(get("MODEL_CONTINUES", "1") == "1")
