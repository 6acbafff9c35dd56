"""Find the credentials of the HTTP requests behind an exception, so that none is stored.

Libraries repeat a request's URL in their messages, and a server may repeat a key in its response.
"""

import contextlib
import re
from collections.abc import Iterator
from typing import Any
from urllib.parse import unquote

MASK = "***"
_KEY_CHARACTERS_MIN = 8  # a shorter value could occur in a body by chance
_ERRORS_MAX = 100  # of the causes and parts that are searched
_TRANSPORTS = frozenset(
    {"aiohttp", "httpcore", "httpcore2", "httpx", "httpx2", "requests", "urllib", "urllib3"}
)
# Only the end counts, so that `x-ratelimit-remaining-tokens` and `www-authenticate` are stored.
_CREDENTIAL = re.compile(
    r"(authorization|authentication(-info)?|(\b|_)auth|cookie2?|credentials?|jwt|password|secret"
    r"|session([-_]?id)?|(\b|_)sig|signature|token|(?<!idempotency[-_])key)$",
    re.IGNORECASE,
)
_USER = re.compile(r"://([^\s/?#]+)@")
_QUERY = re.compile(r"""\?([^\s'"#]+)""")


def is_credential(name: str) -> bool:
    """Return whether a header or a query parameter of this name has a key or a cookie."""
    return _CREDENTIAL.search(name) is not None


def libraries_of(value: object) -> set[str]:
    """Return the top-level packages that define the class of a value and its bases."""
    return {str(each.__module__).partition(".")[0] for each in type(value).__mro__}


class Credentials:
    """The keys, cookies, users and queries of the requests behind one exception."""

    def __init__(self, error: BaseException) -> None:
        self._keys: set[str] = set()
        self._url_parts: dict[str, str] = {}  # with their masks
        for each in _errors_behind(error):
            if libraries_of(each) & _TRANSPORTS:
                with contextlib.suppress(Exception):  # its own code
                    self._add_urls(str(each))
                self._add_message(each)
            for value in (*each.args, *vars(each).values()):
                if libraries_of(value) & _TRANSPORTS:
                    self._add_exchange(value)

    def occur_in(self, data: bytes) -> bool:
        """Return whether data contains a key or a cookie."""
        return any(key.encode(errors="replace") in data for key in self._keys)

    def masked(self, text: str) -> str:
        """Return a text without them, and without the user and query of a request's URL."""
        masks = dict.fromkeys(self._keys, MASK) | self._url_parts
        for secret in sorted(masks, key=lambda each: (-len(each), each)):
            text = text.replace(secret, masks[secret])
        return text

    def _add_exchange(self, value: Any) -> None:
        """Search a request or a response, with its redirects."""
        messages = [value]
        with contextlib.suppress(Exception):  # a request has no history
            messages += value.history
        for message in messages:
            self._add_message(message)
            with contextlib.suppress(Exception):  # httpx raises if there is none
                self._add_message(message.request)

    def _add_message(self, message: Any) -> None:
        with contextlib.suppress(Exception):  # it has none, or is a replayed copy
            self._add_urls(str(message.url))
        with contextlib.suppress(Exception):
            for name, value in message.headers.items():
                self._add_header(name.lower(), value)

    def _add_header(self, name: str, value: object) -> None:
        text = value.decode("latin-1") if type(value) is bytes else value
        if type(text) is not str:
            return
        if name == "location":
            self._add_urls(text)
        elif "cookie" in name:
            for cookie in text.split(";")[: 1 if name.startswith("set-") else None]:
                self._add_key(cookie.partition("=")[2])
        elif is_credential(name):
            self._add_key(text.strip().rpartition(" ")[2])  # without a scheme such as Bearer

    def _add_urls(self, text: str) -> None:
        for user in _USER.findall(text):
            self._url_parts[f"//{user}@"] = f"//{MASK}@"
            self._add_key(user.rpartition(":")[2])
        for query in _QUERY.findall(text):
            self._url_parts[f"?{query}"] = f"?{MASK}"
            for name, _, value in (each.partition("=") for each in query.split("&")):
                if is_credential(name):
                    self._add_key(value)

    def _add_key(self, key: str) -> None:
        self._keys |= {each for each in (key, unquote(key)) if len(each) >= _KEY_CHARACTERS_MIN}


def _errors_behind(error: BaseException) -> Iterator[BaseException]:
    """Yield an error and those whose text it may quote."""
    found = [error]
    for each in found:
        yield each
        members = each.exceptions if isinstance(each, BaseExceptionGroup) else ()
        for part in (each.__cause__, each.__context__, *members, *each.args, *vars(each).values()):
            is_new = issubclass(type(part), BaseException) and not any(part is e for e in found)
            if is_new and len(found) < _ERRORS_MAX:
                found.append(part)  # type: ignore[arg-type]
