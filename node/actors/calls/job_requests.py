"""The request ids of a job's calls, whose prefix tells the recipient that a job is calling."""

from node.actors.calls.ask import REQUEST_BYTES, Asker, request_id

_OF_A_JOB = b"\xffjob\x00\xff"
_OF_A_STEP = b"\xffjob\x01\xff"


def job_request(run_id: bytes) -> bytes:
    """Return the request id of a job's keyed asks, which is the same in all attempts."""
    return (_OF_A_JOB + run_id).ljust(REQUEST_BYTES)[:REQUEST_BYTES]


def step_request(of_job: bytes) -> bytes:
    """Turn a `job_request` into the id of a call that is a whole step, and is known by its key."""
    return _OF_A_STEP + of_job.removeprefix(_OF_A_JOB)


def is_whole_step(asker: Asker | None) -> bool:
    """Return whether an ask is the one call that a job's step consists of."""
    return asker is not None and request_id(asker).startswith(_OF_A_STEP)


def lasting_request(asker: Asker) -> bytes:
    """Return an ask's request id without the mark of `step_request`, which a deploy may add."""
    request = request_id(asker)
    return _OF_A_JOB + request[len(_OF_A_STEP) :] if is_whole_step(asker) else request


def is_from_job(asker: Asker | None) -> bool:
    """Return whether a job has made an ask. Its later attempts must get the same refusal, but
    not the same failure, which they exist to overcome."""
    return asker is not None and lasting_request(asker).startswith(_OF_A_JOB)
