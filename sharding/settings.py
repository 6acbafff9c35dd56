"""The settings of one sharded entity type, and the mapping from ids to shards."""

import zlib
from dataclasses import dataclass

COORDINATOR_PREFIX = "sharding."  # of the singleton that coordinates a type
SHARDS_MAX = 16_384
_COUNTS = ("shard_count", "rebalance_absolute_limit", "buffer_size")
_OPTIONAL = ("idle_s", "entities_max")
_FLAGS = ("downing", "hosts", "eager", "daemons")
_OTHERS = (*_FLAGS, "role", "allocation", "agreement", "activity")
ALLOCATIONS = ("least-shard", "rendezvous")
ACTIVITIES = ("routed", "any")


def shard_of(entity_id: str, shard_count: int) -> int:
    """Return an entity's shard, from the CRC-32 of its UTF-8 id. This must never change."""
    return zlib.crc32(entity_id.encode("utf-8", "surrogatepass")) % shard_count


def mapping(count: int, *, daemons: bool) -> str:
    """Describe how ids map to shards. Members that disagree would run an entity twice."""
    return f"{count} daemons" if daemons else f"{count} shards"


@dataclass(frozen=True, slots=True, kw_only=True)
class ShardingSettings:
    """How one type is sharded. All members must agree on `shard_count` and `role`.

    Raises ValueError, naming the field, for an invalid value.
    """

    shard_count: int = 256  # about ten per node at the largest expected cluster size
    role: str | None = None  # only members with this role host shards; None: all
    hosts: bool = True  # False: this node only sends to the type
    downing: bool = False  # a strategy downs unreachable members; otherwise a timeout applies
    eager: bool = False  # start every shard without waiting for a message
    daemons: bool = False  # entity i is shard i, and always runs
    allocation: str = "least-shard"
    agreement: str = ""  # describes further settings that all hosts must share
    hand_over_timeout_s: float = 10.0  # level none: how long to wait for a silent member
    hand_off_timeout_s: float = 10.0  # entities that take longer to stop are cancelled
    begin_timeout_s: float = 2.0  # how long a move waits for silent regions
    retry_s: float = 0.5  # interval for resending unanswered messages
    authority_poll_s: float = 0.2  # how often a suspended coordinator checks its authority
    rebalance_interval_s: float = 1.0
    rebalance_relative_limit: float = 0.1  # fraction of all shards that one round may move
    rebalance_absolute_limit: int = 64  # shards that one round may move
    homes_interval_s: float = 30.0  # interval for resending the whole map
    leave_timeout_s: float = 5.0  # a leaving node stops shards that have not moved by then
    buffer_size: int = 10_000  # messages buffered per region for shards without a home
    idle_s: float | None = 120.0  # entities idle for this long are passivated
    activity: str = "routed"  # "any": messages from timers, children and pipes count too
    entities_max: int | None = None  # per node; above it the least recently used are passivated

    def __post_init__(self) -> None:
        if self.role is not None and not (isinstance(self.role, str) and self.role):
            raise ValueError(f"role={self.role!r} must be a non-empty string or None")
        if self.allocation not in ALLOCATIONS:
            known = " or ".join(map(repr, ALLOCATIONS))
            raise ValueError(f"allocation={self.allocation!r} must be {known}")
        if self.activity not in ACTIVITIES:
            known = " or ".join(map(repr, ACTIVITIES))
            raise ValueError(f"activity={self.activity!r} must be {known}")
        for name in _FLAGS:
            if not isinstance(getattr(self, name), bool):
                raise ValueError(f"{name}={getattr(self, name)!r} must be True or False")
        for name in self.__slots__:
            value = getattr(self, name)
            if name in _OTHERS or (value is None and name in _OPTIONAL):
                continue
            whole = name in _COUNTS or name == "entities_max"
            if isinstance(value, bool) or not isinstance(value, int if whole else int | float):
                what = "a whole number" if whole else "a number"
                raise ValueError(f"{name}={value!r} must be {what}")
            if not 0 < value < 1e9:
                raise ValueError(f"{name}={value} must be greater than 0 and less than 1e9")
        if self.shard_count > SHARDS_MAX:
            raise ValueError(
                f"shard_count={self.shard_count} must be at most {SHARDS_MAX}: about ten per node "
                "give an even spread"
            )
        if self.rebalance_relative_limit > 1.0:
            raise ValueError(
                f"rebalance_relative_limit={self.rebalance_relative_limit} is a fraction of all "
                "shards: expected at most 1.0"
            )
