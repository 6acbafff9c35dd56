"""The directory of `tenure dev`, through which the other commands find its members."""

import contextlib
import fcntl
import json
import os
import time
from collections.abc import Iterator
from pathlib import Path

from node.errors import SettingsError

DEV_VARIABLE = "_TENURE_DEV"  # set in the environment of the members
DIRECTORY = Path(".tenure")
TOKEN_FILE = DIRECTORY / "token"
_HTTP_FILE = DIRECTORY / "http"  # locked while the command runs
_SETTINGS_FILE = DIRECTORY / "settings.json"


@contextlib.contextmanager
def occupy(http: str) -> Iterator[None]:
    """Create and lock the directory, and make sure it has a token. Raises `SettingsError`."""
    with contextlib.ExitStack() as stack:
        try:
            DIRECTORY.mkdir(mode=0o700, exist_ok=True)
            file = stack.enter_context(_HTTP_FILE.open("a"))
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            _SETTINGS_FILE.unlink(missing_ok=True)
            file.truncate(0)
            print(http, file=file, flush=True)
            (DIRECTORY / ".gitignore").write_text("*\n")
            TOKEN_FILE.touch(mode=0o600)
            if not TOKEN_FILE.stat().st_size:  # otherwise an open dashboard keeps working
                TOKEN_FILE.write_text(os.urandom(16).hex())
        except BlockingIOError:
            raise SettingsError("`dev` already runs in this directory: stop it first") from None
        except OSError as error:
            raise SettingsError(
                f"cannot write to {DIRECTORY.absolute()} ({error.strerror}): start in a directory "
                f"that you may write to"
            ) from None
        stack.callback(_SETTINGS_FILE.unlink, missing_ok=True)
        yield


def publish(*, seed: str, cluster_name: str, journal: str) -> None:
    """Record where the members and their journal are. Call it inside `occupy`."""
    values = {"seeds": [seed], "cluster_name": cluster_name, "journal": journal}
    _SETTINGS_FILE.write_text(json.dumps(values))


def dev_settings(*names: str) -> dict[str, object]:
    """Return these settings of the `dev` that runs in this directory, or none without one."""
    with contextlib.suppress(OSError, ValueError):
        values = json.loads(_SETTINGS_FILE.read_text())
        if running_dev():  # only now, because its lock would refuse a `dev` that starts
            return {name: values[name] for name in names}
    return {}


def wait_for_dev(timeout_s: float) -> None:
    """Give a `dev` that may be starting in this directory the time to publish its settings."""
    until = time.monotonic() + timeout_s
    while not dev_settings("seeds") and time.monotonic() < until:
        time.sleep(0.05)


def running_dev() -> tuple[str, str] | None:
    """Return the HTTP address and token file of the `dev` that runs in this directory, if any."""
    with contextlib.suppress(OSError), _HTTP_FILE.open() as file:
        try:
            fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except BlockingIOError:
            return file.read().strip(), str(TOKEN_FILE)
    return None
