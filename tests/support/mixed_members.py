"""`MixedMembers`: real members of any release, which a test adds and removes one at a time."""

import os
import signal
from unittest import mock

from bench.harness.ports import free_port
from bench.harness.processes import Members
from tests.compat import release

EXIT_WITHIN_S = 120.0
TOKEN = "sesame"


class MixedMembers(Members):
    """Each member runs `app` with `flags`, and serves the HTTP API under `TOKEN`."""

    def __init__(self, directory, app, flags):
        super().__init__(directory)
        self._token_path = directory / "token"
        self._token_path.write_text(TOKEN)
        self._app = app
        self._flags = [*flags, "--http-token-file", str(self._token_path)]

    @property
    def alive(self):
        return [each for each in self.members if not each.was_stopped]

    def launch(self, name, source=release.ROOT):
        """Start a member from `source`, with the living ones as its seeds. It is not up yet."""
        seeds = [each.address for each in self.alive]
        with mock.patch.dict(os.environ, release.environment(source)):
            return self.start(
                name, port=free_port(), seeds=seeds, app=self._app, http=True, arguments=self._flags
            )

    def remove(self, member):
        member.signal(signal.SIGTERM)
        assert self.wait_end(member, EXIT_WITHIN_S) == 0, self.logs()

    def http_flags(self, member):
        """Return the flags that direct a `tenure` command at this member."""
        return ["--http", member.http, "--token-file", str(self._token_path)]
