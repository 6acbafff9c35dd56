"""Create, read and reload the key directory (`--keys DIR`).

- `secret` holds this node's secret key, with mode 0600, or 0440 in a mounted Secret.
- `public` holds the line that other nodes add to their `trusted` file.
- `trusted` holds one line per key that may connect: `KEY [HOST:PORT] [name…]`.
- `clients` is optional, and holds such lines for the keys that may connect only as clients.

A key is 64 hex digits, and `#` begins a comment. `key_book` decides which node may use which key.
"""

import contextlib
import logging
import os
import re
import stat
from pathlib import Path
from typing import NamedTuple

import zmq
from zmq.utils import z85

from lease.connections.shortages import is_shortage
from lease.shell import shell_command
from node.base.addresses import parse_address
from node.errors import SettingsError

log = logging.getLogger(__name__)

SECRET_FILE = "secret"
PUBLIC_FILE = "public"
TRUSTED_FILE = "trusted"
CLIENTS_FILE = "clients"

FILE_BYTES_MAX = 1024 * 1024
TRUSTED_MAX = 10_000
NAME_LENGTH_MAX = 255

_KEY = re.compile(r"[0-9a-fA-F]{64}")
_SECRET_HEAD = "# The secret key of this node. Do not share it.\n"
_TRUSTED_HEAD = "# One trusted key per line: KEY [HOST:PORT] [name]. Remove a line to revoke it.\n"

Stamp = tuple[int, int, int, int]


class KeyPair(NamedTuple):
    """A CURVE key pair, 32 bytes each; never log it."""

    public: bytes
    secret: bytes


class TrustedKey(NamedTuple):
    """One line of `trusted`. `host` is empty if the key is not pinned to an address."""

    key: bytes
    host: str = ""
    port: int = 0
    name: str = ""


class FileWatch:
    """Detects changes of a file by polling, through any symbolic links."""

    def __init__(self, path: Path) -> None:
        """Create it before the file is first read."""
        self._path = path
        self._reported = self._seen = _stamp(path)

    def has_settled(self) -> bool:
        """Return True once per change, when two consecutive calls find the file the same.

        The wait is for an editor that is still writing.
        """
        before, self._seen = self._seen, _stamp(self._path)
        if self._seen == self._reported or self._seen != before:
            return False
        self._reported = self._seen
        return True

    def read_failed(self, error: SettingsError) -> None:
        """Report the change again if the process lacked a descriptor or memory to read it."""
        if is_shortage(error.__cause__):
            self._reported = (0, 0, 0, 0)  # no file has this stamp


class KeyDirectory:
    """This node's key `pair`, and the `trusted` keys and those of `clients` as last read."""

    def __init__(self, directory: str | Path) -> None:
        """Raises `SettingsError` if a file is missing, invalid or has unsafe permissions."""
        self._directory = Path(directory)
        self.pair = _read_pair(self._directory)
        self._path = self._directory / TRUSTED_FILE
        self._watch = FileWatch(self._path)
        self.trusted = _read_trusted(self._path)
        self._clients_watch = FileWatch(self._directory / CLIENTS_FILE)
        self.clients = self._read_clients()

    @property
    def trusted_path(self) -> Path:
        """The path of the `trusted` file."""
        return self._path

    def reread(self) -> bool:
        """Reload the files that have changed, and return whether one was reloaded.

        An invalid file or a missing `trusted` is logged once, and its last list stays in effect.
        """
        return self._reread_trusted() | self._reread_clients()

    def _read_clients(self) -> frozenset[bytes]:
        path = self._directory / CLIENTS_FILE
        return frozenset(line.key for line in (_read_lines(path) if os.path.exists(path) else ()))

    def _reread_clients(self) -> bool:
        if not self._clients_watch.has_settled():
            return False
        try:
            self.clients = self._read_clients()
        except SettingsError as error:
            self._clients_watch.read_failed(error)
            text = "cannot reload the clients' keys; keeping the previous list"
            log.error(text, extra={"error": str(error)})
            return False
        log.info("reloaded the clients' keys", extra={"count": len(self.clients)})
        return True

    def _reread_trusted(self) -> bool:
        if not self._watch.has_settled():
            return False
        try:
            trusted = _read_trusted(self._path)
        except SettingsError as error:
            self._watch.read_failed(error)
            log.error(
                "cannot reload the trusted keys; keeping the previous list",
                extra={"error": str(error)},
            )
            return False
        before, self.trusted = self.trusted, trusted
        old, new = {line.key for line in before}, {line.key for line in trusted}
        log.info(
            "reloaded the trusted keys",
            extra={
                "path": str(self._path),
                "added": " ".join(sorted(key.hex() for key in new - old)),
                "revoked": " ".join(sorted(key.hex() for key in old - new)),
            },
        )
        return True


def new_pair() -> KeyPair:
    """Generate a key pair."""
    public, secret = zmq.curve_keypair()
    return KeyPair(z85.decode(public), z85.decode(secret))


def pair_of(secret: bytes) -> KeyPair:
    """Return the key pair of a secret key."""
    return KeyPair(z85.decode(zmq.curve_public(z85.encode(secret))), secret)


def generate(directory: str | Path, *, address: str = "", name: str = "") -> str:
    """Create a key directory and return the line in `public`, without its newline.

    `address` is the node's `HOST:PORT`. It pins the key, and other nodes need it to use this node
    as a seed. Raises `SettingsError` if a key file exists, the directory is not writable, or the
    address or name is invalid.
    """
    folder = Path(directory)
    line = _public_line(pair := new_pair(), address, name)
    contents = {
        SECRET_FILE: (0o600, f"{_SECRET_HEAD}{pair.secret.hex()}\n"),
        PUBLIC_FILE: (0o644, f"{line}\n"),
        TRUSTED_FILE: (0o644, f"{_TRUSTED_HEAD}{line}\n"),
    }
    created: list[Path] = []
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        for file, (mode, text) in contents.items():
            path = folder / file
            descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_CLOEXEC, mode)
            created.append(path)
            with open(descriptor, "w", encoding="utf-8") as stream:
                os.fchmod(descriptor, mode)  # regardless of the umask
                stream.write(text)
    except (OSError, ValueError) as error:
        for path in created:
            with contextlib.suppress(OSError):
                path.unlink()
        if isinstance(error, FileExistsError):
            raise SettingsError(
                f"{error.filename} exists, and keys are never overwritten: use another directory, "
                "or move the old one away if no node uses it"
            ) from error
        what = getattr(error, "strerror", None) or error
        raise SettingsError(
            f"cannot write keys to {str(directory)!r} ({what}): use a directory that this user "
            "can write to"
        ) from error
    return line


def _public_line(pair: KeyPair, address: str, name: str) -> str:
    if address:
        host, port = parse_address("address", address)
        if port == 0:
            raise SettingsError(f"address={address!r}: port 0 is invalid; use the node's own port")
        address = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
    if len(name) > NAME_LENGTH_MAX or not name.isprintable() or name != " ".join(name.split()):
        raise SettingsError(
            f"name={name[:80]!r} is invalid: expected at most {NAME_LENGTH_MAX} printable "
            "characters, with single spaces between words"
        )
    if "#" in name or ":" in name.partition(" ")[0]:
        raise SettingsError(
            f"name={name!r} would be read as an address or a comment: remove ':' and '#'"
        )
    return " ".join(part for part in (pair.public.hex(), address, name) if part)


def parse_trusted(text: str) -> tuple[TrustedKey, ...]:
    """Parse a `trusted` file. Raises a ValueError that names the first invalid line."""
    found: list[TrustedKey] = []
    for number, line in enumerate(text.splitlines(), 1):
        words = line.partition("#")[0].split()
        if not words:
            continue
        if not _KEY.fullmatch(words[0]):
            raise ValueError(f"line {number}: {words[0][:80]!r} is not a key of 64 hex digits")
        key, host, port = bytes.fromhex(words[0]), "", 0
        rest = words[1:]
        if rest and ":" in rest[0]:
            try:
                host, port = parse_address("address", rest.pop(0))
            except SettingsError as error:
                raise ValueError(f"line {number}: {error}") from error
            if port == 0:
                raise ValueError(f"line {number}: port 0 is invalid")
        found.append(TrustedKey(key, host, port, " ".join(rest)))
        if len(found) > TRUSTED_MAX:
            raise ValueError(f"it has more than {TRUSTED_MAX} keys")
    return tuple(found)


def read_secret_file(path: Path, *, missing: str = "") -> str:
    """Return the text of a file that only its owner, and possibly its group, can read.

    The group may read a file that this process cannot change, such as a mounted Secret. `missing`
    is the text of the `SettingsError` if there is no file.
    """
    text, found = _read(path, missing)
    mode = stat.S_IMODE(found.st_mode)
    is_writable = found.st_uid == os.geteuid() and mode & stat.S_IWUSR
    if mode & (0o077 if is_writable else 0o037):
        raise SettingsError(
            f"{path} has mode {mode:04o}, so other users can access it: run "
            f"`{shell_command('chmod', '600', path)}`, or mount its Secret with "
            "`defaultMode: 0440` and an fsGroup; replace the key if it may have leaked"
        )
    return text


def _read_pair(directory: Path) -> KeyPair:
    path = directory / SECRET_FILE
    text = read_secret_file(path)
    lines = [line.split("#")[0].strip() for line in text.splitlines()]
    keys = [line for line in lines if line]
    if len(keys) != 1 or not _KEY.fullmatch(keys[0]):
        raise SettingsError(
            f"{path} contains no secret key (one line of 64 hex digits): create one with "
            "`tenure keygen DIR`"
        )
    pair = pair_of(bytes.fromhex(keys[0]))
    _check_public(directory / PUBLIC_FILE, pair.public)
    return pair


def _check_public(path: Path, public: bytes) -> None:
    """Reject a `public` file of another pair: peers that trust it would refuse this node."""
    if not path.exists():
        return
    text, _ = _read(path)
    words = text.split()
    if not words or words[0].lower() != public.hex():
        raise SettingsError(
            f"{path} does not match the secret key, whose public key is {public.hex()}: put that "
            "key into this file and into the trusted files of the other nodes"
        )


def _read_lines(path: Path) -> tuple[TrustedKey, ...]:
    text, found = _read(path)
    mode = stat.S_IMODE(found.st_mode)
    if mode & 0o022:
        raise SettingsError(
            f"{path} has mode {mode:04o}, so other users can add keys to it: review it, then run "
            f"`{shell_command('chmod', 'go-w', path)}`"
        )
    try:
        return parse_trusted(text)
    except ValueError as error:
        raise SettingsError(
            f"{path}, {error}; the format of a line is `KEY [HOST:PORT] [name]`"
        ) from error


def _read_trusted(path: Path) -> tuple[TrustedKey, ...]:
    trusted = _read_lines(path)
    if not trusted:
        raise SettingsError(
            f"{path} contains no key, so no node could connect: add the line from each node's "
            f"`{PUBLIC_FILE}` file"
        )
    return trusted


def _read(path: Path, missing: str = "") -> tuple[str, os.stat_result]:
    """Return the text and the metadata of a small file."""
    try:
        # Without O_NONBLOCK, opening a FIFO would block the event loop.
        with open(path, "rb", opener=lambda name, how: os.open(name, how | os.O_NONBLOCK)) as file:
            found = os.fstat(file.fileno())
            if not stat.S_ISREG(found.st_mode):
                raise SettingsError(f"{path} is not a key file: it is not a regular file")
            packed = file.read(FILE_BYTES_MAX + 1)
        if len(packed) > FILE_BYTES_MAX:
            raise SettingsError(f"{path} is not a key file: it exceeds {FILE_BYTES_MAX} bytes")
        return packed.decode("utf-8-sig"), found
    except FileNotFoundError as error:
        raise SettingsError(
            missing
            or f"keys: {path} does not exist: create a key directory with `tenure keygen DIR`"
        ) from error
    except SettingsError:
        raise
    except UnicodeDecodeError as error:
        raise SettingsError(f"{path} is not a key file: it is not UTF-8 text") from error
    except (OSError, ValueError) as error:
        what = getattr(error, "strerror", None) or error
        remedy = "it must be a file that this node's user or group can read"
        if is_shortage(error):
            remedy = "close files in this process, or raise its limits"
        raise SettingsError(f"cannot read {path} ({what}): {remedy}") from error


def _stamp(path: Path) -> Stamp | None:
    """Return metadata that changes whenever the file does, or None if it is missing."""
    try:
        found = path.stat()
    except OSError, ValueError:
        return None
    return found.st_ino, found.st_size, found.st_mtime_ns, found.st_ctime_ns
