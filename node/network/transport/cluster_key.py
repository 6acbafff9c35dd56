"""Create, read and reload the cluster key file (`--cluster-key FILE`), and derive its keys.

The file holds one secret per line, and lines that begin with `#` are comments. An optional line
`version 1` names the format. A member accepts every secret in the file and prefers the first.
`shared_keys` decides which one a connection uses.
"""

import contextlib
import hmac
import logging
import os
import re
import secrets
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Protocol

from node.errors import SettingsError
from node.network.transport.keys import FileWatch, KeyPair, pair_of, read_secret_file

log = logging.getLogger(__name__)

SECRET_LENGTH_MIN, SECRET_LENGTH_MAX = 32, 512
SECRETS_MAX = 8
REPLACED_GRACE_S = 180.0
"""How long the previous keys stay valid after a reload that keeps none of them. A kubelet takes up
to about two minutes to update a mounted Secret."""

_VERSION_LINE = "version 1"
_SECRET = re.compile(rf"[!-~]{{{SECRET_LENGTH_MIN},{SECRET_LENGTH_MAX}}}")
# Hex digits or base64, possibly several lines, as when a Secret is passed in a variable.
_LOOKS_LIKE_SECRET = re.compile(r"(?s)[^/.]{32,}|(?!/)[A-Za-z0-9+/]{40,}={1,2}|.*\n.*")
_SALT = b"tenure cluster key 1"
_HEAD = f"# The secrets of a cluster, one per line. Do not share this file.\n{_VERSION_LINE}\n"
_CREATE = "create it with `tenure keygen --cluster-key FILE`"


class Secret(Protocol):
    """One line of a key file."""

    @property
    def secret(self) -> str: ...
    @property
    def fingerprint(self) -> str: ...


@dataclass(frozen=True, slots=True)
class SharedKey:
    """One secret, with the keys that are derived from it.

    `pair` is the CURVE key pair of members, and `proof_key` their HMAC key. `client_pair` admits
    only clients, and reveals none of the others.
    """

    secret: str = field(repr=False)
    pair: KeyPair = field(repr=False)
    proof_key: bytes = field(repr=False)
    client_pair: KeyPair = field(repr=False)

    @property
    def fingerprint(self) -> str:
        """The first 8 hex digits of the public key, which are safe to log."""
        return self.pair.public[:4].hex()


def derive(secret: str) -> SharedKey:
    """Derive the keys of a secret. The derivation is part of the protocol and never changes."""
    material = secret.encode("ascii")
    own, proof, client = (hkdf_sha256(material, _SALT, i) for i in (b"curve", b"proof", b"client"))
    return SharedKey(secret, pair_of(own), proof, pair_of(client))


def hkdf_sha256(material: bytes, salt: bytes, info: bytes) -> bytes:
    """Return the first 32 bytes of HKDF (RFC 5869) with SHA-256."""
    return hmac.digest(hmac.digest(salt, material, "sha256"), info + b"\x01", "sha256")


def fingerprints(keys: Sequence[Secret]) -> str:
    """Return the fingerprints in order, separated by commas."""
    return ",".join(key.fingerprint for key in keys)


class KeyFile[K: Secret]:
    """The `keys` of a file that are in effect, the preferred one first.

    `setting` names the file, and `parse` turns its text into keys or raises ValueError. `create`
    says how to make the file.
    """

    def __init__(
        self,
        path: str | Path,
        clock: Callable[[], float],
        *,
        setting: str,
        parse: Callable[[str], tuple[K, ...]],
        create: str,
    ) -> None:
        """Raises `SettingsError` if the file is missing, invalid or has unsafe permissions."""
        self.path = Path(path)
        if _LOOKS_LIKE_SECRET.fullmatch(str(path)) and not os.path.lexists(path):
            raise SettingsError(
                f"{setting} names no file and looks like a secret, so it is not shown: write the "
                f"secret to a file with mode 0600, and set {setting} to the path of that file"
            )
        self._clock = clock
        self._setting = setting
        self._name = setting.replace("_", " ")
        self._parse = parse
        self._create = create
        self._watch = FileWatch(self.path)
        self._listed = self.keys = self._read(())
        self._replaced_until = 0.0
        self._log("loaded")

    def _log(self, what: str) -> None:
        extra = {"path": str(self.path), "fingerprints": fingerprints(self.keys)}
        log.info(f"{what} the {self._name}", extra=extra)

    def _read(self, known: Sequence[K]) -> tuple[K, ...]:
        where = f"{self._setting}: {self.path}"
        text = read_secret_file(self.path, missing=f"{where} does not exist: {self._create}")
        try:
            listed = self._parse(text)
        except ValueError as error:
            raise SettingsError(f"{where}, {error}") from error
        last = listed[-1]
        if last not in known and any(key.secret.startswith(last.secret) for key in known):
            raise SettingsError(f"{where} ends in the middle of a secret: write it again")
        return listed

    def reread(self) -> bool:
        """Reload the file if it has changed, and return whether `keys` has changed.

        A missing or invalid file is logged once, and the previous keys stay in effect.
        """
        before = self.keys
        if self._watch.has_settled():
            self._reload()
        if self._clock() >= self._replaced_until:
            self.keys = self._listed
        if self.keys != before:
            self._log("reloaded")
        return self.keys != before

    def _reload(self) -> None:
        try:
            listed = self._read(self.keys)
        except SettingsError as error:
            self._watch.read_failed(error)
            text = f"cannot reload the {self._name}; keeping the previous keys"
            log.error(text, extra={"error": str(error)})
            return
        if listed == self._listed:
            return
        self._listed = listed
        self._replaced_until = 0.0
        if set(listed).isdisjoint(self.keys):
            # Members that have not seen the new file yet would be cut off.
            log.warning(
                f"the {self._name} file keeps none of the previous keys; they stay valid for a "
                "limited time, until all members have the new file",
                extra={"previous": fingerprints(self.keys), "for_s": REPLACED_GRACE_S},
            )
            self._replaced_until = self._clock() + REPLACED_GRACE_S
            self.keys = (*listed[: SECRETS_MAX - 1], *self.keys)[:SECRETS_MAX]


class ClusterKey(KeyFile[SharedKey]):
    """A cluster key file."""

    def __init__(self, path: str | Path, clock: Callable[[], float] = time.monotonic) -> None:
        """Raises `SettingsError` if the file is missing, invalid or has unsafe permissions."""
        super().__init__(path, clock, setting="cluster_key", parse=_parse, create=_CREATE)


def new_secret() -> str:
    """Return 256 random bits as hex digits."""
    return secrets.token_hex(32)


def generate_file(path: str | Path) -> SharedKey:
    """Create a file with one new secret. Raises `SettingsError` if it exists or cannot be made."""
    secret = new_secret()
    try:
        descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_CLOEXEC, 0o600)
        try:
            with open(descriptor, "w", encoding="ascii") as stream:
                os.fchmod(descriptor, 0o600)  # regardless of the umask
                stream.write(f"{_HEAD}{secret}\n")
        except OSError:
            with contextlib.suppress(OSError):
                os.unlink(path)
            raise
    except FileExistsError as error:
        raise SettingsError(
            f"{path} exists, and keys are never overwritten: use another file, or print a secret "
            "to add to this one with `tenure keygen --cluster-key -`"
        ) from error
    except (OSError, ValueError) as error:
        what = getattr(error, "strerror", None) or error
        raise SettingsError(
            f"cannot write {str(path)!r} ({what}): use an existing directory that this user can "
            "write to"
        ) from error
    return derive(secret)


def parse_secrets(text: str) -> tuple[str, ...]:
    """Return the distinct secrets of a file in order. The ValueError quotes none of its text."""
    found: dict[str, None] = {}
    for number, line in enumerate(map(str.strip, text.split("\n")), 1):
        if not line or line.startswith("#") or line == _VERSION_LINE:
            continue
        if re.fullmatch(r"version \d{1,4}", line):
            raise ValueError(f"line {number}: this release reads only {_VERSION_LINE}; upgrade it")
        if line.startswith("client "):
            raise ValueError(
                f"line {number} is a client key, which cannot be a member's: pass the cluster key "
                "to a member, and this file to a client as client_key (--client-key)"
            )
        if not _SECRET.fullmatch(line):
            raise ValueError(
                f"line {number} ({len(line)} characters) is not a valid secret: expected "
                f"{SECRET_LENGTH_MIN} to {SECRET_LENGTH_MAX} random ASCII characters without spaces"
            )
        found[line] = None
    if not found:
        raise ValueError(f"it contains no secret: {_CREATE}")
    if len(found) > SECRETS_MAX:
        raise ValueError(f"it has more than {SECRETS_MAX} secrets: remove those no longer in use")
    return tuple(found)


def _parse(text: str) -> tuple[SharedKey, ...]:
    return tuple(map(derive, parse_secrets(text)))
