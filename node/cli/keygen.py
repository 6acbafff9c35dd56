"""`tenure keygen`."""

from collections.abc import Sequence
from pathlib import Path

from lease.shell import shell_command, shell_option
from node.base.exit_codes import (
    USAGE,
)
from node.cli.usage import Parser, fail
from node.errors import SettingsError

KEYGEN = "keygen"
KEYGEN_TEXT = "create a cluster key, a client key or a member's key directory"


def make_keys(argv: Sequence[str]) -> int:
    """Create keys, print the next steps and return the exit code."""
    parser = Parser(
        prog=f"tenure {KEYGEN}",
        description=f"{KEYGEN_TEXT.capitalize()}. Only a client key is ever overwritten.",
        allow_abbrev=False,
    )
    target = parser.add_mutually_exclusive_group(required=True)
    target.add_argument(
        "directory", metavar="DIR", nargs="?", help="key directory; created if it does not exist"
    )
    target.add_argument(
        "--cluster-key",
        metavar="FILE",
        help="create one key for all members instead; with -, only print a new secret",
    )
    parser.add_argument(
        "--client-key",
        metavar="FILE",
        help="derive the key for clients from the existing --cluster-key; with -, print it",
    )
    parser.add_argument(
        "--address",
        metavar="HOST:PORT",
        default="",
        help="the member's --host and --port; required for a seed",
    )
    parser.add_argument("--name", metavar="NAME", default="", help="a label for the key")
    parsed = parser.parse_args(argv)
    if parsed.client_key is not None and parsed.cluster_key is None:
        return fail("a client key is derived from a cluster key: pass --cluster-key FILE", USAGE)
    if parsed.cluster_key is not None:
        if parsed.address or parsed.name:
            return fail("a cluster key is valid at any address: omit --address and --name", USAGE)
        if parsed.client_key is not None:
            return _make_client_key(parsed.client_key, parsed.cluster_key)
        return _make_cluster_key(parsed.cluster_key)
    from node.network.transport import keys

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
        f"start with {shell_option('--keys', directory)}. A running member reloads "
        f"`{keys.TRUSTED_FILE}`,\nso removing a line revokes its key."
    )
    if not parsed.address:
        print("note: without --address, append HOST:PORT to the line to use this member as a seed.")
    return 0


def _make_cluster_key(path: str) -> int:
    from node.network.transport import cluster_key

    if path == "-":
        print(cluster_key.new_secret())
        return 0
    try:
        key = cluster_key.generate_file(path)
    except SettingsError as error:
        return fail(error, USAGE)
    print(
        f"created {path}; its public key is {key.pair.public.hex()}\n"
        f"next: copy it to every member, and start each with {shell_option('--cluster-key', path)}"
        ". Any process that can read it\ncan join the cluster, so give clients a key of their own:"
        f"\n`{shell_command('tenure keygen', cluster_key=path, client_key='FILE')}`."
    )
    return 0


def _make_client_key(path: str, cluster_key_path: str) -> int:
    from node.network.transport.client_key import client_text, write_client_key
    from node.network.transport.cluster_key import ClusterKey, fingerprints

    try:
        keys = ClusterKey(cluster_key_path).keys
        if path == "-":
            print(client_text(keys), end="")
            return 0
        write_client_key(path, keys)
    except SettingsError as error:
        return fail(error, USAGE)
    print(
        f"wrote {path}; its fingerprints are {fingerprints(keys)}\n"
        f"next: copy it to every client, and pass it as client_key. It can call singletons and "
        "entities, but cannot\njoin the cluster. Repeat this after each change of the cluster key."
    )
    return 0
