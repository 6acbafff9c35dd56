"""Run the credential plugin that a kubeconfig's `exec` entry names.

kubernetes-asyncio's own runner cannot end a plugin, logs its variables, ignores the expiry of a
certificate, and leaves the private key in a temporary file.
"""

import asyncio
import contextlib
import datetime
import io
import json
import math
import os
import signal
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from lease.child_process import ChildProcess

OUTPUT_BYTES_MAX = 1 << 20
SECRET_CHARACTERS_MIN = 4
"""To hide a shorter value of a variable, such as `1`, would only garble the plugin's message."""


@dataclass(frozen=True, slots=True, repr=False)
class Issued:
    """What a plugin has returned. `expires_at` is Unix time."""

    token: str
    certificate: bytes
    key: bytes
    expires_at: float


class Plugin:
    """The `exec` entry of a kubeconfig in `folder`. Raises ValueError, which quotes no value."""

    def __init__(self, entry: Mapping[str, Any], folder: str) -> None:
        command, self._api_version = entry.get("command"), entry.get("apiVersion")
        if not (command and self._api_version and isinstance(command, str)):
            raise ValueError("its exec entry needs a command and an apiVersion")
        arguments = entry.get("args") or []
        self._variables = {
            each["name"]: "" if each.get("value") is None else each["value"]
            for each in entry.get("env") or []
        }
        texts = [*arguments, *self._variables, *self._variables.values()]
        if not (isinstance(arguments, list) and all(isinstance(each, str) for each in texts)):
            raise ValueError("the args and env of its exec entry must be strings: quote them")
        program = os.path.join(folder, command) if os.sep in command else command
        self._command = [program, *arguments]

    async def run(self) -> Issued:
        """Raises OSError or ValueError. A cancellation kills the plugin and its children."""
        request = {
            "apiVersion": self._api_version,
            "kind": "ExecCredential",
            "spec": {"interactive": False},
        }
        variables = {**os.environ, **self._variables, "KUBERNETES_EXEC_INFO": json.dumps(request)}
        code, output, errors = await _run(self._command, variables)
        if code != 0:
            message = self._without_variables(errors.decode(errors="replace").strip())
            raise ValueError(f"the credential plugin exited with code {code}: {message}")
        return self._decode(output)

    def _without_variables(self, text: str) -> str:
        for value in sorted(self._variables.values(), key=len, reverse=True):
            if len(value) >= SECRET_CHARACTERS_MIN:
                text = text.replace(value, "…")
        return text

    def _decode(self, output: bytes) -> Issued:
        try:
            reply = json.loads(output)
            api_version, status = reply["apiVersion"], reply["status"]
            expiry = status.get("expirationTimestamp")
            issued = Issued(
                (status.get("token") or "").strip(),
                (status.get("clientCertificateData") or "").encode(),
                (status.get("clientKeyData") or "").encode(),
                datetime.datetime.fromisoformat(expiry.upper()).timestamp() if expiry else math.inf,
            )
        except ValueError, KeyError, TypeError, AttributeError:
            raise ValueError("the credential plugin did not print a valid ExecCredential") from None
        if api_version != self._api_version:
            raise ValueError(f"the credential plugin's apiVersion is not {self._api_version}")
        if bool(issued.certificate) != bool(issued.key) or not (issued.token or issued.key):
            raise ValueError(
                "the credential plugin must return a token, or a certificate with its key"
            )
        return issued


async def _run(command: list[str], variables: dict[str, str]) -> tuple[int, bytes, bytes]:
    """Return the exit code, the standard output and the standard error."""
    with contextlib.ExitStack() as reading:
        with contextlib.ExitStack() as writing:
            output, stdout = await _pipe(reading, writing)
            errors, stderr = await _pipe(reading, writing)
            child = ChildProcess(
                command,
                env=variables,
                stdin=subprocess.DEVNULL,
                stdout=stdout,
                stderr=stderr,
                start_new_session=True,
            )
        try:
            await output.ended.wait()
            await errors.ended.wait()
            return await child.wait(), output.data, errors.data
        except BaseException:
            with contextlib.suppress(ProcessLookupError, PermissionError):
                os.killpg(child.pid, signal.SIGKILL)
            raise


class _Output(asyncio.Protocol):
    """Keeps the first `OUTPUT_BYTES_MAX` of a pipe."""

    def __init__(self) -> None:
        self.data = b""
        self.ended = asyncio.Event()

    def data_received(self, data: bytes) -> None:
        self.data += data[: OUTPUT_BYTES_MAX - len(self.data)]

    def connection_lost(self, exc: Exception | None) -> None:
        self.ended.set()


async def _pipe(
    reading: contextlib.ExitStack, writing: contextlib.ExitStack
) -> tuple[_Output, int]:
    """Return the two ends of a pipe, each of which closes with its stack."""
    read_end, write_end = os.pipe()
    writing.callback(os.close, write_end)
    file = io.FileIO(read_end)
    try:
        transport, output = await asyncio.get_running_loop().connect_read_pipe(_Output, file)
    except BaseException:
        file.close()
        raise
    reading.callback(transport.close)
    return output, write_end
