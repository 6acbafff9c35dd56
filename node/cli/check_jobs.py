"""The check `jobs`, and the entry point of the process in which it replays them."""

import asyncio
import logging
import os
import sys
from collections.abc import Collection, Sequence
from multiprocessing.connection import Connection

from lease.terminal import note
from node.cli.application import load_application
from node.cli.application_classes import load_classes
from node.cli.job_check.confinement import Confinement
from node.cli.job_check.placeholders import Placeholders
from node.cli.job_check.process import Parent, ReplayProcess, serve
from node.cli.job_check.replayer import Code, Replayer
from node.cli.job_check.review import review_jobs
from node.cli.job_check.verdicts import Optional
from node.journal.urls import journal_from_url
from node.management.checklist.rules import Finding, observe
from node.settings.model import Settings


def check_jobs(
    settings: Settings, actors: Sequence[str], ignored_types: Collection[str], optional: Optional
) -> Finding:
    """Replay the journal's unfinished jobs, with progress on stderr."""
    cluster = settings.cluster_name
    greeting = {"app": settings.app, "actors": actors, "cluster": cluster}

    async def review() -> Finding:
        journal = journal_from_url(settings.journal, read_only=True)
        process = ReplayProcess([sys.executable, "-m", __name__], greeting, journal)
        try:
            return await review_jobs(journal, cluster, process, optional, ignored_types, note)
        finally:
            process.close()
            await journal.close()

    return asyncio.run(observe(settings.journal, review()))


async def _load(app: str, actors: Sequence[str], cluster: str) -> Code:
    """A member also imports its application inside the event loop."""
    confinement = Confinement()
    with confinement.importing():
        classes, has_setup = load_classes(app, actors)
    placeholders = Placeholders(confinement)
    if has_setup:
        placeholders.fill_globals(load_application(app))
    return Code(cluster, classes, has_setup, placeholders)


def _main() -> None:
    connection = Connection(int(sys.argv[1]))
    try:
        code = asyncio.new_event_loop().run_until_complete(_load(**connection.recv()))
        logging.disable()  # the application's handlers may write files or send mail
        serve(connection, Replayer(code, Parent(connection)).verdict)
    finally:
        os._exit(0)  # without the application's threads and exit handlers


if __name__ == "__main__":
    _main()
