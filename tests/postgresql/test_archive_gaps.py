"""The manual's recovery opens with every commit up to its target, or it stops."""

import contextlib

import pytest

from tests.docs.pages import quoted
from tests.postgresql.archive import PAGE, Archive
from tests.support.servers.postgresql import Postgresql
from tests.support.waiting import block_until

pytestmark = [pytest.mark.postgresql, pytest.mark.core]

GAP = quoted(PAGE, "the archive lacks(?=`)")
UNREADABLE = quoted(PAGE, "could not restore file")
BEFORE_TARGET = quoted(PAGE, "recovery ended before")


class ArchivedRows:
    """A base backup, and then five rows, each in a WAL file of its own."""

    def __init__(self, server):
        self.server = server
        self.archive = Archive(server)
        self.times, self.files = [], []
        server.shell("pg_ctl stop; pg_resetwal --wal-segsize=1 $PGDATA")  # small files are quick
        server.start()
        server.ask("CREATE TABLE rows (n int)")
        self.archive.begin()
        for _ in range(5):
            self.commit()
        self.wal = self.files[0].parent
        self.stop()
        server.shell(f"cp -a {self.wal} {self.wal}.whole")

    def commit(self):
        sql = "INSERT INTO rows VALUES (1); SELECT now(); SELECT pg_walfile_name(pg_switch_wal())"
        time, name = self.server.ask(sql)
        self.times.append(time)
        self.files.append(self.archive.file(name))
        block_until(self.files[-1].exists, "the WAL is archived")

    def is_running(self):
        return (self.server.folder / "data/postmaster.pid").exists()

    def stop(self):
        if self.is_running():
            self.server.crash()

    def reset(self):
        self.stop()
        self.server.shell(
            f"rm -rf {self.wal} $PGDATA.replaced-*; cp -a {self.wal}.whole {self.wal}"
        )
        del self.times[5:], self.files[5:]

    def recover(self, to="", setting="", then="true"):
        """Return the number of rows, or the log if the server has stopped. `then` ends step 2."""

        def has_ended():
            with contextlib.suppress(RuntimeError):  # it accepts no connections
                return self.server.ask("SELECT pg_is_in_recovery()") == ["f"]
            return not self.is_running()

        self.stop()
        self.archive.replace_data(to, setting)
        self.server.shell(then)
        with contextlib.suppress(RuntimeError):  # it may stop before or after it accepts reads
            self.server.start()
        block_until(has_ended, "the recovery ends", pause_min_s=0.1)
        if not self.is_running():
            return self.server.shell("cat $PGDATA/log")
        return int(self.server.ask("CHECKPOINT; SELECT count(*) FROM rows")[0])


@pytest.fixture(scope="module")
def shared_site():
    with Postgresql() as server:
        yield ArchivedRows(server)


@pytest.fixture
def site(shared_site):
    shared_site.reset()
    return shared_site


def test_a_whole_archive_recovers_to_its_end_through_a_promotion_and_to_a_time(site):
    assert site.recover() == 5
    site.commit()
    assert site.recover() == 6
    assert site.recover(site.times[2]) == 3


def test_a_gap_stops_the_recovery_until_the_later_files_are_given_up(site):
    site.files[2].unlink()
    log = site.recover()
    assert f"{GAP} {site.files[2].stem}" in log
    assert UNREADABLE in log
    for file in site.wal.iterdir():
        if file.name > site.files[2].name:
            file.unlink()
    assert site.recover() == 2


def test_a_gap_stops_only_a_recovery_to_a_time_after_it(site):
    site.files[3].unlink()
    assert BEFORE_TARGET in site.recover(site.times[3])
    assert site.recover(site.times[1]) == 2


def test_a_gap_before_a_promotion_stops_the_recovery(site):
    assert site.recover() == 5
    site.commit()
    for file in site.wal.glob("00000001*"):
        if file.name >= site.files[3].name:
            file.unlink()
    assert GAP in site.recover()


def test_a_missing_history_file_stops_the_recovery_unless_the_backup_has_it(site):
    """PostgreSQL would follow the first timeline, which has gone further than the second."""
    assert site.recover(site.times[0]) == 1
    site.commit()
    site.server.shell(f"mv $PGDATA/pg_wal/00000002.history {site.server.folder}")
    site.archive.file("00000002.history").unlink()
    assert f"{GAP} 00000002.history" in site.recover()
    assert site.recover(then=f"mv {site.server.folder}/00000002.history $PGDATA/pg_wal") == 2


def test_a_second_recovery_on_the_current_timeline_ignores_the_first(site):
    assert site.recover(site.times[3]) == 4
    for _ in range(3):  # the second timeline passes the end of the first
        site.commit()
    assert site.recover("", quoted(PAGE, "recovery_target_timeline")) == 5


def test_a_damaged_file_stops_the_recovery(site):
    site.files[4].write_bytes(site.files[4].read_bytes()[:-1])
    assert UNREADABLE in site.recover()


def test_an_archive_that_is_not_mounted_stops_the_recovery(site):
    site.server.shell(f"rm -r {site.wal}")
    assert UNREADABLE in site.recover()
