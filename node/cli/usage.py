"""One-line error reports for all commands."""

import argparse
import sys
from collections.abc import Sequence
from typing import NoReturn

from lease.connections.redaction import redact_store_urls, redact_text
from node.base.exit_codes import (
    USAGE,
)
from node.logs import print_error


class Parser(argparse.ArgumentParser):
    """An argument parser that reports errors in one line."""

    def error(self, message: str) -> NoReturn:
        """Print the error and exit with code 2."""
        sys.exit(fail(f"{redact_text(message)}: see `{self.prog} --help`", USAGE))

    def parse_in_any_order(self, argv: Sequence[str]) -> argparse.Namespace:
        """Like `parse_args`, which takes an optional argument after a flag for a surplus one."""
        arguments, surplus = self.parse_known_args(argv)
        # Only as a second try, because it ignores a `--` before the first argument.
        return self.parse_intermixed_args(argv) if surplus else arguments


def fail(what: object, exit_code: int) -> int:
    """Print an error as one line, with store credentials redacted, and return `exit_code`."""
    print_error(f"tenure: {redact_store_urls(str(what))}")
    return exit_code
