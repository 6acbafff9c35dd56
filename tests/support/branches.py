"""Branches of `run.gather` for jobs that must see each failure."""


async def caught(branch):
    """Return the result of a step or coroutine, or else its exception."""
    try:
        return await branch
    except Exception as error:  # noqa: BLE001 - the caller judges it
        return error
