"""Choose an HTTP proxy from the environment by the rules that kubectl follows."""

import base64
import ipaddress
from collections.abc import Mapping
from dataclasses import dataclass, field
from urllib.parse import unquote, urlsplit

_Address = ipaddress.IPv4Address | ipaddress.IPv6Address


@dataclass(frozen=True, slots=True)
class HttpProxy:
    """A proxy's URL without credentials, and the header that carries them."""

    url: str
    headers: Mapping[str, str] = field(repr=False)

    @classmethod
    def parse(cls, text: str) -> HttpProxy:
        """Parse `[scheme://][user:password@]host[:port]`. Raises ValueError."""
        try:
            parts = urlsplit(text if "://" in text else f"http://{text}")
            valid = bool(parts.hostname) and parts.port != 0
        except ValueError:
            valid = False
        if not valid:
            raise ValueError("invalid proxy address: expected http://[user:password@]host:port")
        if parts.scheme not in ("http", "https"):
            raise ValueError(
                f"{parts.scheme} proxies are not supported: use an HTTP proxy, or list the server "
                "in NO_PROXY"
            )
        headers = {}
        if parts.username is not None:
            login = f"{unquote(parts.username)}:{unquote(parts.password or '')}".encode()
            headers["Proxy-Authorization"] = f"Basic {base64.b64encode(login).decode()}"
        return cls(f"{parts.scheme}://{parts.netloc.rpartition('@')[2]}", headers)


def proxy_for(server: str, environment: Mapping[str, str]) -> HttpProxy | None:
    """Return the proxy for the URL `server`, or None to connect directly. Raises ValueError."""

    def variable(name: str) -> str:
        return environment.get(name.upper()) or environment.get(name) or ""

    parts = urlsplit(server)
    proxy = variable(f"{parts.scheme}_proxy")
    host = parts.hostname or ""
    address = _address(host)
    if not proxy or host == "localhost" or (address is not None and address.is_loopback):
        return None
    port = str(parts.port or (443 if parts.scheme == "https" else 80))
    rules = (rule.strip() for rule in variable("no_proxy").lower().split(","))
    if any(_excludes(rule, host, address, port) for rule in rules if rule):
        return None
    return HttpProxy.parse(proxy)


def _excludes(rule: str, host: str, address: _Address | None, port: str) -> bool:
    if rule == "*":
        return True
    if "/" in rule:
        try:
            return address is not None and address in ipaddress.ip_network(rule, strict=False)
        except ValueError:
            return False
    if _address(rule) is None and ":" in rule and not rule.endswith("]"):
        rule, _, only_port = rule.rpartition(":")
        if only_port not in ("", port):
            return False
    if address is not None:
        return address == _address(rule.strip("[]"))
    if rule.startswith((".", "*.")):
        return host.endswith(rule.removeprefix("*"))
    return bool(rule) and (host == rule or host.endswith(f".{rule}"))


def _address(text: str) -> _Address | None:
    try:
        return ipaddress.ip_address(text)
    except ValueError:
        return None
