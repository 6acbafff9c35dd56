"""Continuous archiving and point-in-time recovery of a test server, with the manual's text."""

from tests.docs.pages import block, page, quoted
from tests.support.waiting import block_until

PAGE = "docs/journal-stores.md"
RECOVER, SET_ASIDE, RENAMED, AUDIT = (
    page(f"examples/restore/{name}")
    for name in ("recover.sh", "set_aside.sql", "renamed_schema.sql", "audit.sql")
)
CHECKPOINT = quoted(PAGE, "CHECKPOINT(?=` after)")


class Archive:
    def __init__(self, server):
        self._server = server
        self._folder = server.folder / "backup"

    def begin(self):
        self._server.shell(f"mkdir -p {self._folder}/wal")
        self._server.ask(self._shown("archive"))
        self.restart_server()
        self._server.shell(self._shown("base-backup"))

    def restart_server(self):
        self._server.restart()
        self._server.ask(CHECKPOINT)

    def now(self):
        return self._server.ask("SELECT now()")[0]

    def catch_up(self):
        """Wait for all commits so far. Only the manual's `archive_timeout` ends their WAL file."""
        (name,) = self._server.ask("SELECT pg_walfile_name(pg_current_wal_lsn())")
        block_until(self.file(name).exists, "the WAL is archived")

    def replace_data(self, to, setting=""):
        """Follow step 2 of "Restoring", with a stopped server."""
        (base,) = self._folder.glob("base-*")
        script = self._local(RECOVER).replace("\nEND\n", f"\n{setting}\nEND\n")
        self._server.shell(script, BASE=base, RECOVER_TO=to)

    def recover(self, to, setting=""):
        """Follow steps 2 and 3 of "Restoring"."""
        server = self._server
        server.crash()
        self.replace_data(to, setting)
        server.start()
        query = quoted(PAGE, "SELECT pg_is_in_recovery")
        block_until(lambda: server.ask(query) == ["f"], "the recovery ends", pause_min_s=0.1)
        server.shell(f"grep '{quoted(PAGE, 'last completed')}' $PGDATA/log")
        for setting in ("recovery_target_time", "restore_command"):
            server.ask(quoted(PAGE, f"ALTER SYSTEM RESET {setting}"))
        server.ask(CHECKPOINT)

    def file(self, name):
        return self._folder / f"wal/{name}.gz"

    def _shown(self, marker):
        return self._local(block(PAGE, marker))

    def _local(self, text):
        return text.replace("/backup/", f"{self._folder}/")
