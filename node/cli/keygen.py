"""`python -m node keygen`."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from node.cli.usage import Parser, fail
from node.errors import SettingsError
from node.exit_codes import (
    USAGE,
)

KEYGEN = "keygen"
KEYGEN_TEXT = "create a member's key directory, for --keys"


def make_keys(argv: Sequence[str]) -> int:
    """Create a key directory, print the next steps and return the exit code."""
    parser = Parser(
        prog=f"python -m node {KEYGEN}",
        description=f"{KEYGEN_TEXT.capitalize()}. Existing files are never overwritten.",
        allow_abbrev=False,
    )
    parser.add_argument("directory", metavar="DIR", help="created if it does not exist")
    parser.add_argument(
        "--address",
        metavar="HOST:PORT",
        default="",
        help="the member's --host and --port; required for a seed",
    )
    parser.add_argument("--name", metavar="NAME", default="", help="a label for the key")
    parsed = parser.parse_args(argv)
    from node.transport import keys

    try:
        line = keys.generate(parsed.directory, address=parsed.address, name=parsed.name)
    except SettingsError as error:
        return fail(error, USAGE)
    directory = Path(parsed.directory)
    print(
        f"created in {directory}:\n"
        f"  {keys.SECRET_FILE:<8} the secret key; keep it on this host\n"
        f"  {keys.PUBLIC_FILE:<8} {line}\n"
        f"  {keys.TRUSTED_FILE:<8} the keys that may connect; so far only this one\n"
        f"next: add the line in {directory / keys.PUBLIC_FILE} to every other member's "
        f"`{keys.TRUSTED_FILE}` file, and their lines to\n{directory / keys.TRUSTED_FILE}. Then "
        f"start with --keys {directory}. A running member reloads `{keys.TRUSTED_FILE}`,\n"
        "so removing a line revokes its key."
    )
    if not parsed.address:
        print("note: without --address, append HOST:PORT to the line to use this member as a seed.")
    return 0
