"""Check the addresses that a transport binds and advertises, and explain a failure to bind."""

import errno
import logging
import socket
from typing import NamedTuple

from lease.shell import shell_option
from node.base.addresses import is_loopback, is_wildcard, packed_number, resolve
from node.errors import AddressInUseError, SettingsError
from node.network.transport.lanes import Lane

log = logging.getLogger(__name__)

BACKLOG = 1024


class Bind(NamedTuple):
    """Where the lanes listen. Each None stands for the advertised value."""

    host: str | None = None
    port: int | None = None
    data_port: int | None = None

    def port_of(self, lane: Lane) -> int | None:
        """Return the port that is set for a lane."""
        return self.port if lane is Lane.CONTROL else self.data_port


def check_addresses(host: str, port: int, data_port: int, bind: Bind) -> None:
    """Raise `SettingsError` for a wildcard `host`, an invalid port or one port for both lanes."""
    if is_wildcard(host):
        option = shell_option("--bind-host", host or "0.0.0.0")
        raise SettingsError(
            f"host={host!r} means every interface, which peers cannot connect to: use the address "
            f"or host name at which peers reach this node, and {option} to listen on every "
            "interface"
        )
    ports = {"port": port, "data_port": data_port}
    for key, value in {**ports, "bind_port": bind.port, "bind_data_port": bind.data_port}.items():
        if value is not None and not 0 <= value < 65536:
            raise SettingsError(f"{key}={value} is not a valid port: use 1 to 65535, or 0 for any")
    advertised = data_port or bind.data_port
    if advertised and advertised == (port or bind.port):
        raise SettingsError(
            f"data_port={advertised} is also the control port: choose another data_port, or 0 "
            f"for any free port"
        )


async def bind_number(host: str, bind: Bind, *, has_keys: bool, insecure: bool) -> str:
    """Return the numeric address to bind.

    Raises `SettingsError` if it does not resolve, or if the bound or the advertised address is
    outside loopback without keys or `insecure`.
    """
    numbers = {"host": await _number_of("host", host)}
    if bind.host is not None:
        numbers["bind_host"] = await _number_of("bind_host", bind.host)
    exposed = [key for key, number in numbers.items() if not is_loopback(number)]
    if exposed and not has_keys:
        key = exposed[-1]
        value = host if key == "host" else bind.host
        if not insecure:
            raise SettingsError(
                f"{key}={value!r} is not loopback and this node has no keys, so any process on the "
                "network could act as a member: use --cluster-key FILE or --keys DIR (see "
                "`tenure keygen --help`), bind to 127.0.0.1, or pass --insecure if the whole "
                "network is trusted"
            )
        log.warning(
            "INSECURE: bound outside loopback without keys, every process on this network can "
            "act as a member",
            extra={"host": value},
        )
    if exposed == ["bind_host"]:
        log.warning(
            "the advertised address is loopback, so other hosts cannot reach this member; set "
            "--host to the address at which they do",
            extra={"host": host, "bind_host": bind.host},
        )
    return numbers.get("bind_host", numbers["host"])


async def _number_of(key: str, host: str) -> str:
    numbers = await resolve("0.0.0.0" if host == "*" else host)
    if not numbers:
        raise SettingsError(
            f"{key}={host!r} does not resolve: use an address of this machine, or fix DNS"
        )
    return numbers[0]


def listens_at(number: str, host: str) -> bool:
    """Return whether a socket bound to `number` certainly receives connections to `host` itself,
    and not through an address translation."""
    packed = packed_number(host)
    if packed is None or not is_wildcard(number):
        return host == number or (packed is not None and packed == packed_number(number))
    family = socket.AF_INET if len(packed) == 4 else socket.AF_INET6
    if family is socket.AF_INET6 and ":" not in number:
        return False
    try:
        with socket.socket(family) as trial:
            trial.bind((socket.inet_ntop(family, packed), 0))
    except OSError:
        return False
    return True


def listening_socket(number: str, port: int) -> socket.socket:
    """Return a listening TCP socket with the options that libzmq sets. Raises OSError."""
    family, _, _, _, address = socket.getaddrinfo(
        number.encode(), port, type=socket.SOCK_STREAM, flags=socket.AI_NUMERICHOST
    )[0]
    listening = socket.socket(family, socket.SOCK_STREAM)
    try:
        listening.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        if family == socket.AF_INET6:
            listening.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
        listening.setblocking(False)
        listening.bind(address)
        listening.listen(BACKLOG)
    except OSError:
        listening.close()
        raise
    return listening


def bind_error(
    lane: Lane, host: str, port: int, bind: Bind, code: int | None, text: str | None
) -> AddressInUseError | SettingsError:
    """Build the error for a lane that could not bind `port`. `host` is the advertised one."""
    key = "port" if lane is Lane.CONTROL else "data_port"
    key = key if bind.port_of(lane) is None else f"bind_{key}"
    host_key, host = ("host", host) if bind.host is None else ("bind_host", bind.host)
    what = f"cannot bind the {lane.value} lane to {host}:{port}"
    if code == errno.EADDRINUSE:
        return AddressInUseError(
            f"{what}: another process listens there; stop it, or choose another {key} "
            f"(--{key.replace('_', '-')}{'' if key.startswith('bind') else '; 0 = any free one'})"
        )
    if code in (errno.EADDRNOTAVAIL, errno.ENODEV):
        return SettingsError(
            f"{what}: {host_key}={host!r} is not an address of this machine; use one that is, or "
            "--bind-host 0.0.0.0 if that address is forwarded to this machine"
        )
    if code == errno.EINVAL and host.lower().startswith("fe80:"):
        return SettingsError(
            f"{what}: {host_key}={host!r} is a link-local address, which is not supported; use "
            "another address of this machine"
        )
    return SettingsError(f"{what}: {text}; choose another {host_key} or {key}")
