"""The format of one file in the state directory.

The file is a JSON object of format 1. It has `format`, `key`, `members` and, unless release 0.1
wrote it, `lineage`.
"""

import json
from typing import Any

from gossip.lineage import NO_LINEAGE, Lineage, Memory, parse_address
from gossip.membership import NodeId

FORMAT = 1
BYTES_MAX = 1024 * 1024
_ADDRESSES_MAX = 10_000
_ADDRESS_LENGTH_MAX = 300


def file_name(key: str) -> str:
    """Return the file name for a key. Different keys get different, portable names."""
    return f"members-{escape(key)}.json"


def escape(text: str) -> str:
    """Replace each character that is not safe in a file name by its code point."""
    return "".join(
        character
        if character.isascii() and (character.isalnum() or character in "-.")
        else f"_{ord(character):x}_"
        for character in text
    )


def encode(key: str, memory: Memory) -> bytes:
    """Return the content of the file."""
    state: dict[str, object] = {"format": FORMAT, "key": key, "members": list(memory.addresses)}
    lineage = memory.lineage
    if lineage != NO_LINEAGE:
        # Ids are strings because many JSON tools cannot hold a 64-bit integer.
        state["lineage"] = {
            "cluster_id": f"{lineage.cluster_id:016x}",
            "removals": lineage.removals,
            "uids": [f"{uid:016x}" for uid in lineage.uids],
            "former": [str(node) for node in lineage.former],
        }
    return json.dumps(state).encode()


def decode(content: bytes, key: str) -> Memory:
    """Parse the content of the file for `key`. Raises ValueError if it is not valid."""
    if len(content) > BYTES_MAX:
        raise ValueError(f"the file is larger than {BYTES_MAX} bytes")
    try:
        state = json.loads(content)
    except RecursionError:
        raise ValueError("the JSON is nested too deeply") from None
    if not isinstance(state, dict) or state.get("format") != FORMAT:
        raise ValueError(f"the file is not in format {FORMAT}")
    if state.get("key") != key:
        raise ValueError(f"the file belongs to {str(state.get('key'))[:64]!r}")
    members = tuple(_address(member) for member in _list(state.get("members")))
    if "lineage" not in state:
        return Memory(members)
    try:
        return Memory(members, _lineage(state["lineage"]))
    except (KeyError, TypeError, AttributeError) as error:
        raise ValueError(f"the lineage is malformed: {error!r}") from error


def _lineage(stored: dict[str, Any]) -> Lineage:
    removals = stored["removals"]
    if type(removals) is not int or not 0 <= removals < 1 << 63:
        raise ValueError("the removal count is out of range")
    return Lineage(
        _id(stored["cluster_id"]),
        removals,
        tuple(_id(uid) for uid in _list(stored["uids"])),
        tuple(_node(node) for node in _list(stored["former"])),
    )


def _list(value: object) -> list[Any]:
    if not isinstance(value, list) or len(value) > _ADDRESSES_MAX:
        raise ValueError(f"expected a list of at most {_ADDRESSES_MAX} entries")
    return value


def _address(value: object) -> str:
    is_text = isinstance(value, str) and len(value) <= _ADDRESS_LENGTH_MAX and value.isprintable()
    if not is_text or parse_address(str(value)) is None:
        raise ValueError("a member is not a valid HOST:PORT")
    return str(value)


def _id(text: str) -> int:
    number = int(text, 16)
    if not 0 <= number < 1 << 64:
        raise ValueError("an id is out of range")
    return number


def _node(text: str) -> NodeId:
    address, _, uid = text.rpartition("#")
    parsed = parse_address(_address(address))
    assert parsed is not None
    return NodeId(*parsed, _id(uid))
