"""Write and read the client key file (`client_key=FILE`).

It has a line `client LISTENER SECRET` for each secret of the cluster key, in the same order.
LISTENER is the public key of the members' control listeners, and SECRET the secret key of
`SharedKey.client_pair`. Members derive that pair themselves, so they need no setting for it.
"""

import contextlib
import os
import re
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from lease.connections.paths import exists
from node.errors import SettingsError
from node.network.transport.cluster_key import SECRETS_MAX, KeyFile, SharedKey
from node.network.transport.keys import KeyPair, pair_of, read_secret_file

_LINE = re.compile(r"client ([0-9a-f]{64}) ([0-9a-f]{64})")
_HEAD = "# A client key. It can call singletons and entities. Do not share this file.\n"
_CREATE = "create it with `tenure keygen --client-key FILE --cluster-key CLUSTER_KEY`"


@dataclass(frozen=True, slots=True)
class ClientSecret:
    """One line: the `pair` that a client proves, and the key that a control listener proves."""

    secret: str = field(repr=False)
    pair: KeyPair = field(repr=False)
    listener: bytes

    @property
    def fingerprint(self) -> str:
        """The fingerprint of the cluster's secret that it is derived from."""
        return self.listener[:4].hex()


class ClientKey(KeyFile[ClientSecret]):
    """A client key file."""

    def __init__(self, path: str | Path, clock: Callable[[], float] = time.monotonic) -> None:
        """Raises `SettingsError` if the file is missing, invalid or has unsafe permissions."""
        super().__init__(path, clock, setting="client_key", parse=_parse, create=_CREATE)


def client_text(keys: Sequence[SharedKey]) -> str:
    """Return the content of the client key file for these cluster keys."""
    lines = (f"client {key.pair.public.hex()} {key.client_pair.secret.hex()}\n" for key in keys)
    return _HEAD + "".join(lines)


def write_client_key(path: str | Path, keys: Sequence[SharedKey]) -> None:
    """Create the file, or atomically replace an earlier client key. Raises `SettingsError`."""
    import tempfile  # lazy: a client only reads the file

    target = Path(os.path.realpath(path))
    try:
        before = target.stat() if exists(target) else None
        if before is not None:
            _check_replaceable(target)
        descriptor, draft = tempfile.mkstemp(dir=target.parent)  # with mode 0600
        try:
            with open(descriptor, "w", encoding="ascii") as stream:
                if before is not None:  # the clients may run as another user
                    os.fchown(descriptor, before.st_uid, before.st_gid)
                    os.fchmod(descriptor, before.st_mode & 0o777)
                stream.write(client_text(keys))
            os.replace(draft, target)
        finally:
            with contextlib.suppress(FileNotFoundError):
                os.unlink(draft)
    except OSError as error:
        raise SettingsError(
            f"cannot write {str(path)!r} ({error.strerror}): use an existing directory that this "
            "user can write to"
        ) from error


def _check_replaceable(path: Path) -> None:
    text = read_secret_file(path)
    try:
        _parse(text)
    except ValueError:
        raise SettingsError(
            f"{path} exists and is not a client key, so it is not overwritten: use another file"
        ) from None


def _parse(text: str) -> tuple[ClientSecret, ...]:
    """The ValueError quotes none of the text."""
    found: dict[str, ClientSecret] = {}
    for number, line in enumerate(map(str.strip, text.split("\n")), 1):
        if not line or line.startswith("#"):
            continue
        match = _LINE.fullmatch(line)
        if match is None:
            raise ValueError(f"line {number} is not a client key: {_CREATE}")
        listener, secret = map(bytes.fromhex, match.groups())
        found[line] = ClientSecret(line, pair_of(secret), listener)
    if not 0 < len(found) <= SECRETS_MAX:
        raise ValueError(f"it has {len(found)} keys instead of 1 to {SECRETS_MAX}: {_CREATE}")
    return tuple(found.values())
