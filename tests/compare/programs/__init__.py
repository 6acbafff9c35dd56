"""Ordinary programs on the public API, with one module for each subject.

A program must give the same observations with any seed, which `--seeds` checks. So keep durations
well away from `drain_s` and other timeouts, and return nothing that depends on a race.
"""

from node import ActorFailedError, DomainError, JobCancelledError

IDS = ("ann", "bob", "ida")
"""One id in each of three shards, so each member hosts one."""
BESIDE_ANN = "eve"
"""An id in the same shard as "ann"."""


async def outcome_of(job, key):
    """The job's result, or the name of its error."""
    try:
        return await job.result(key, timeout_s=120)
    except ActorFailedError as error:
        return error.type_name
    except (DomainError, JobCancelledError) as error:
        return type(error).__name__
