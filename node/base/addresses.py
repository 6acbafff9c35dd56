"""Parse, classify and resolve host names and numeric addresses.

The transport resolves names here, because libzmq would do so in its I/O thread and stall every link
of the lane.
"""

import re
import socket

from lease.connections.resolver import look_up
from node.errors import SettingsError

_LABEL = re.compile(rb"[A-Za-z0-9_-]{1,63}")
_HOST_NAME_MAX = 253
_PORT = re.compile(r"[0-9]{1,5}")
_HTTP_URL = re.compile(r"http://([^/?#@]+)/?(?:#.*)?", re.IGNORECASE)


def parse_address(
    setting: str, text: str, *, port: int | None = None, example: int = 8550
) -> tuple[str, int]:
    """Parse `host:port` or `[v6]:port`, or a bare host if there is a default `port`.

    Raises a `SettingsError` that names `setting` and suggests the port `example`. No name is
    resolved.
    """
    if text.startswith("["):
        host, bracket, rest = text[1:].partition("]")
        wrong = not bracket or ":" not in host
    else:
        host, colon, after = text.partition(":")
        rest, wrong = colon + after, False
    if rest == "" and port is not None:
        number = port
    else:
        wrong = wrong or rest[:1] != ":" or not _PORT.fullmatch(rest[1:])
        number = 65_536 if wrong else int(rest[1:])
    if wrong or number > 65_535 or not is_host(host):
        raise SettingsError(
            f"{setting}={text[:100]!r} is not a valid HOST:PORT: write for example "
            f"127.0.0.1:{example}, [::1]:{example} or node-1.example:{example}"
        )
    return host, number


def http_address(setting: str, text: str) -> str:
    """Return the `host:port` of a dashboard's URL, and a text that is not a URL as it is.

    Raises a `SettingsError` that does not repeat the URL, which may contain the token.
    """
    if "://" not in text:
        return text
    url = _HTTP_URL.fullmatch(text.strip())
    if url is None:
        raise SettingsError(
            f"{setting} is not the URL of a member, which serves plain HTTP without a user or a "
            "path: write http://HOST:PORT or HOST:PORT"
        )
    host, port = parse_address(setting, url[1], port=80)
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


def is_host(text: str) -> bool:
    """Return whether `text` is an IPv4 or IPv6 address or a well-formed host name."""
    number, percent, zone = text.partition("%")
    if ":" in number:
        return packed_number(number) is not None and bool(zone) is bool(percent)
    try:
        name = text.encode("ascii" if text.isascii() else "idna")
    except UnicodeError:
        return False
    labels = name.removesuffix(b".").split(b".")
    return len(name) <= _HOST_NAME_MAX and all(_LABEL.fullmatch(label) for label in labels)


def without_brackets(host: str) -> str:
    """Turn `[::1]` into `::1`. Other hosts are returned unchanged."""
    return host[1:-1] if host.startswith("[") and host.endswith("]") else host


def packed_number(host: str) -> bytes | None:
    """Return the 4 or 16 bytes of a numeric address (brackets allowed), or None for a name."""
    bare = without_brackets(host)
    for family in (socket.AF_INET, socket.AF_INET6):
        try:
            return socket.inet_pton(family, bare)
        except OSError, ValueError:
            continue
    return None


def is_wildcard(host: str) -> bool:
    """Return whether `host` stands for every interface."""
    packed = packed_number(host)
    return without_brackets(host) in ("", "*") or (packed is not None and not any(packed))


def is_loopback(number: str) -> bool:
    """Return whether a numeric address is a loopback address."""
    packed = packed_number(number)
    if packed is None:
        return False
    return packed[0] == 127 if len(packed) == 4 else packed == b"\0" * 15 + b"\1"


def is_local(host: str) -> bool:
    """Return whether only this machine can reach `host`. No name is resolved."""
    return host.lower() == "localhost" or is_loopback(host)


def is_dns_name(host: str) -> bool:
    """Return whether the addresses of `host` can change."""
    return packed_number(host) is None and not is_local(host)


def share_ports(first: str, second: str) -> bool:
    """Return whether two hosts certainly share their ports. No name is resolved."""
    if is_wildcard(first) or is_wildcard(second):
        return True
    hosts = {"127.0.0.1" if host == "localhost" else host for host in (first, second)}
    return len({packed_number(host) or host for host in hosts}) == 1


def endpoint(number: str, port: int) -> str:
    """Return the ZeroMQ endpoint of a numeric address."""
    return f"tcp://[{number}]:{port}" if ":" in number else f"tcp://{number}:{port}"


async def resolve(host: str) -> list[str]:
    """Return the numeric addresses of `host`, IPv4 first, or `[]` if it does not resolve."""
    if packed_number(host) is not None:
        return [without_brackets(host)]
    try:
        found = await look_up(without_brackets(host), None)
    except OSError, UnicodeError:
        return []
    numbers = {str(address[0]): family for family, _, _, _, address in found}
    return sorted(numbers, key=lambda number: numbers[number] is not socket.AF_INET)
