"""`tenure ask`: send a JSON message as a client, and print the reply as JSON."""

import argparse
import asyncio
import json
import os
import re
import sys
import uuid
from collections.abc import Mapping, Sequence

from node.base import exit_codes
from node.cli.dev_files import dev_settings, wait_for_dev
from node.cli.parser import ASK, ASK_TEXT
from node.cli.usage import Parser, fail
from node.client.api import Client
from node.client.protocol import JsonAsk, JsonCall
from node.client.settings import configured
from node.errors import ConnectError, TenureError, UnhandledMessageError, UnknownTypeError
from node.methods import calls
from node.serialization.domain_errors import DomainError
from node.serialization.json_messages import check_size
from node.settings.model import is_unicode
from node.settings.spellings import duration_s

TIMEOUT_S = 5.0
INPUT_BYTES_MAX = 64 << 20  # with its indentation; the message itself has a lower limit
DEV_START_S = 30.0  # its members may be starting or restarting
EXIT_CODES = (
    "exit codes: 0 success, 1 the ask failed, 2 invalid usage, 66 no such singleton or sharded "
    "type, 69 no member reachable"
)
_CODES = (
    (ConnectError, exit_codes.NOT_REACHABLE),
    (UnknownTypeError, exit_codes.NOT_FOUND),
)
_SETTINGS = (
    ("--store", "URL", "find the members through this store"),
    ("--cluster-name", "NAME", "the cluster's name (tenure)"),
    ("--keys", "DIR", "a key directory whose key the members trust"),
    ("--client-key", "FILE", "a client key; see `keygen`"),
    ("--cluster-key", "FILE", "the members' own key, if there is no client key"),
)


def main(argv: Sequence[str], environ: Mapping[str, str]) -> int:
    """Run the command and return its exit code. argparse may raise `SystemExit`."""
    arguments = _parser().parse_in_any_order(argv)
    names = ["seeds", *(flag[2:].replace("-", "_") for flag, _, _ in _SETTINGS)]
    flags = {name: getattr(arguments, name) for name in names}
    try:
        fields = _fields(_text_of(arguments.fields))
        check_size(fields)  # before it is sent, so that no member has to refuse it
        settings = configured(arguments.config, flags, environ)
        connect_s = TIMEOUT_S
        if not (settings.get("seeds") or settings.get("store")):
            connect_s = DEV_START_S
            wait_for_dev(arguments.timeout_s or TIMEOUT_S)
            settings = dev_settings("cluster_name") | settings | dev_settings("seeds")
        client = Client(**settings, connect_timeout_s=arguments.timeout_s or connect_s)
        message = JsonAsk(arguments.message, fields)
        print(
            asyncio.run(_ask(client, _as_typed(arguments.recipient), message, arguments.timeout_s))
        )
    except ValueError as error:
        return fail(error, exit_codes.USAGE)
    except TenureError as error:
        code = next((code for kind, code in _CODES if isinstance(error, kind)), exit_codes.FAILED)
        # The text of an error whose class is not imported here starts with that class's name.
        prefix = "" if type(error) is DomainError else f"{type(error).__name__}: "
        return fail(f"{prefix}{error}", code)
    except KeyboardInterrupt:
        return exit_codes.INTERRUPTED
    return exit_codes.OK


async def _ask(client: Client, recipient: str, message: JsonAsk, timeout_s: float | None) -> str:
    type_name, slash, entity_id = recipient.partition("/")
    async with client:
        ref = client.entities(type_name)[entity_id] if slash else client.singleton(type_name)
        unknown = None
        if message.name.isidentifier():  # a method, or a message whose wire name looks like one
            call = JsonCall(message.name, message.fields, uuid.uuid4().hex)
            try:
                return await ref.ask(call, timeout_s or calls.TIMEOUT_S)
            except UnhandledMessageError as error:
                if not _is_unknown(error):
                    raise
                unknown = error
        try:
            return await ref.ask(message, timeout_s or TIMEOUT_S)
        except UnhandledMessageError as error:
            if unknown is not None and _is_unknown(error) and message.name in str(unknown):
                raise unknown from None  # it lists the methods
            raise


def _is_unknown(error: UnhandledMessageError) -> bool:
    """A member of a release without methods says this of `JsonCall` itself."""
    return "unknown message type" in str(error)


def _text_of(fields: str) -> str:
    """JSON is UTF-8 whatever the locale. Raises `ValueError`."""
    if fields != "-":
        return _as_typed(fields)
    data = sys.stdin.buffer.read(INPUT_BYTES_MAX + 1)
    if len(data) > INPUT_BYTES_MAX:
        raise ValueError(
            f"the standard input has more than {INPUT_BYTES_MAX} bytes: split the data among "
            "several messages"
        )
    try:
        return data.decode("utf-8-sig")
    except UnicodeError as error:
        raise ValueError(f"the standard input is not UTF-8 ({error}): convert it") from None


def _as_typed(argument: str) -> str:
    """Read an argument as UTF-8 if the locale could not decode it. Raises `ValueError`."""
    try:
        return argument if is_unicode(argument) else os.fsencode(argument).decode()
    except UnicodeError:
        raise ValueError(f"the argument {argument[:80]!a} is not UTF-8: convert it") from None


def _fields(text: str) -> str:
    """Return a JSON object in ASCII. Raises `ValueError`."""
    example = """'{"amount": 2}'"""
    try:
        fields = json.loads(text)
    except (ValueError, RecursionError) as error:
        raise ValueError(f"FIELDS is not valid JSON ({error}): write {example}") from None
    if not isinstance(fields, dict):
        raise ValueError(f"FIELDS must be a JSON object: write {example}")
    # `json.dumps(fields)` would round a number that is meant for a `Decimal`.
    return re.sub(r"[^\x00-\x7f]+", lambda found: json.dumps(found[0])[1:-1], text)


def _seconds(text: str) -> float:
    try:
        if 0 < (seconds := duration_s(text)) < 1e8:
            return seconds
    except ValueError:
        pass
    raise argparse.ArgumentTypeError(f"invalid value {text!r:.40}: expected seconds above 0")


def _parser() -> Parser:
    parser = Parser(
        prog=f"tenure {ASK}",
        description=f"{ASK_TEXT.capitalize()}. TENURE_* variables apply as for a member.",
        epilog=EXIT_CODES,
        allow_abbrev=False,
    )
    add = parser.add_argument
    add("recipient", metavar="RECIPIENT", help="TYPE of a singleton, or TYPE/ID of an entity")
    add("message", metavar="MESSAGE", help="a method, or the wire name given to @message")
    text = f"a JSON object; - reads stdin, up to {INPUT_BYTES_MAX >> 20} MiB"
    add("fields", metavar="FIELDS", nargs="?", default="{}", help=text)
    add("--seed", dest="seeds", metavar="HOST:PORT", action="append", help="a member; repeatable")
    for flag, metavar, text in _SETTINGS:
        add(flag, metavar=metavar, help=text)
    add("--config", metavar="FILE", help="a member's TOML file with these settings")
    text = "how long to wait for a member, and then for the reply (5; 60 for a method's reply)"
    add("--timeout-s", metavar="S", type=_seconds, help=text)
    return parser
