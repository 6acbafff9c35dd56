"""`tenure crash-guard`: a sidecar that has the members' settings, but no application."""

import asyncio
import logging
import signal
from collections.abc import Mapping, Sequence
from pathlib import Path

from node.base.exit_codes import OK, USAGE
from node.cli.member_settings import guard_settings
from node.cli.parser import CRASH_GUARD, member_parser, unknown_flag
from node.cli.usage import Parser, fail
from node.control.crash_guard import proof
from node.control.crash_guard.directory import DirectoryGuard
from node.control.crash_guard.exits import Exits
from node.control.crash_guard.releases import Reported
from node.errors import SettingsError
from node.logs import configure_logging
from node.settings.model import Settings

logger = logging.getLogger(__name__)

DESCRIPTION = (
    "release the leases of killed members, and report their exits. It takes a member's flags, "
    "TENURE_* variables and --config FILE, of which it needs --crash-guard-dir, the cluster name, "
    "the store and the keys. Run it as the members' user, on their machine."
)


def main(argv: Sequence[str], environ: Mapping[str, str]) -> int:
    """Run until SIGTERM or SIGINT, and return the exit code. argparse may raise `SystemExit`."""
    own = Parser(prog=f"tenure {CRASH_GUARD}", description=DESCRIPTION, allow_abbrev=False)
    parsed, unknown = member_parser().parse_known_args(own.parse_known_args(argv)[1])
    if unknown:
        return unknown_flag(unknown[0], CRASH_GUARD)
    try:
        settings = guard_settings(parsed, environ)
        directory = _usable_directory(settings)
    except SettingsError as error:
        return fail(error, USAGE)
    configure_logging(settings.log, settings.log_level)
    asyncio.run(_guard(directory, settings))
    return OK


def _usable_directory(settings: Settings) -> Path:
    if settings.crash_guard_dir is None:
        raise SettingsError("there is nothing to guard: pass the members' --crash-guard-dir")
    directory = Path(settings.crash_guard_dir).absolute()
    try:
        proof.make_directory(directory)
        proof.check_directory(directory)
    except OSError as error:
        text = f"cannot use --crash-guard-dir {directory}: {error}: {proof.REMEDY}"
        raise SettingsError(text) from error
    return directory


async def _guard(directory: Path, settings: Settings) -> None:
    stopping = asyncio.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(number, stopping.set)
    exits = Exits(settings)
    guard = DirectoryGuard(directory, settings, exits)
    try:
        if settings.lease is not None:
            unused = Reported(settings.lease, "tenure/crash-guard", "", settings.lease_ttl_s)
            exits.prepare(unused, warns=True)
        guard.watch()
        logger.info("guarding the members of a directory", extra={"directory": str(directory)})
        await stopping.wait()
        guard.close()
        guard.poll()  # a pod's sidecar is stopped just after its member was killed
        await exits.finish()
    finally:
        await exits.close()
