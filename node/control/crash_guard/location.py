"""Where a member's guard file is.

The members of an SQLite store share a machine, so without `crash_guard_dir` they use the store's
directory, as the *default* one. A proof from it ends only the waits for a bootstrap and for a
coordinator's lease. A subprocess may outlive its member, so all other leases still expire.
"""

from pathlib import Path

from node.settings.model import Settings


def guard_directory(settings: Settings) -> Path | None:
    """Return the configured directory, or else the default one if these settings have one."""
    if settings.crash_guard_dir is not None:
        return Path(settings.crash_guard_dir).absolute()
    if settings.port is None or not (settings.lease or "").startswith("sqlite:"):
        return None
    try:
        return store_file(settings).parent
    except ValueError:
        return None  # the member's start reports it


def store_file(settings: Settings) -> Path:
    """Return the file of an SQLite lease store. Raises ValueError if it cannot be used."""
    return Path(settings.lease_identity().removeprefix("sqlite://"))
