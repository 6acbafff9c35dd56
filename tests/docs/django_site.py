"""A copy of the Django example outside the checkout, and its processes."""

import shutil
import subprocess
import sys

from bench.harness.ports import free_port
from bench.harness.processes import ROOT, ProcessGroup, clean_environment
from tests.support.servers.postgresql import PASSWORD
from tests.support.waiting import PATIENCE_S

EXAMPLE = ROOT / "examples/django_billing"


def libpq_variables(server):
    address = {"PGHOST": "127.0.0.1", "PGPORT": str(server.port), "PGSSLMODE": "disable"}
    return {**address, "PGDATABASE": "app", "PGUSER": "app", "PGPASSWORD": PASSWORD}


class DjangoProject(ProcessGroup):
    poll_s = 0.1

    def __init__(self, directory, **variables):
        super().__init__(directory)
        self.project = directory / "project"
        self.variables = {"PGDATABASE": "", **variables}
        self.web = f"127.0.0.1:{free_port()}"
        left_over = shutil.ignore_patterns(".*", "*.sqlite3*", "*.db*", "__pycache__")
        shutil.copytree(EXAMPLE, self.project, ignore=left_over)

    def start(self, name, *arguments):
        command = ["sh", "-c", 'cd "$0" && exec "$@"', self.project, sys.executable, *arguments]
        return self.spawn(name, list(map(str, command)), **self.variables)

    def run(self, *arguments):
        process = self.start(f"command-{len(self.processes)}", *arguments)
        assert self.wait_end(process, 3 * PATIENCE_S) == 0, process.log()
        return process.log()

    def curl(self, command):
        """Return the output of a command that addresses the site as the manual does."""
        return subprocess.run(
            ["sh", "-c", command.replace("127.0.0.1:8000", self.web)],
            env={**clean_environment(), "no_proxy": "*"},
            capture_output=True,
            text=True,
            timeout=PATIENCE_S,
        ).stdout

    def close(self):
        """SIGKILL alone would leave the children of gunicorn and `run.py` behind."""
        try:
            for each in self.processes:
                each.process.terminate()
            for each in self.processes:
                each.process.wait(PATIENCE_S)
        finally:
            super().close()
