"""What this version changes, on purpose, in the latest release's record.

Each entry needs a step in `CHANGELOG.md`. The tests fail for any other difference, and for an
entry that is not one.
"""

NEW_DEFAULTS = {}
NEW_JOB_DEFAULTS = {}
# A module stands for all its names.
REMOVED_NAMES = set()
# Patterns of what `surface.breaks` reports, each with the name by which its step is found.
CHANGED_NAMES = {}
REMOVED_JSON_KEYS = set()
REMOVED_METRICS = set()


def is_removed(name):
    return name in REMOVED_NAMES or name.rpartition(".")[0] in REMOVED_NAMES
