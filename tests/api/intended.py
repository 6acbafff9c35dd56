"""What this version changes, on purpose, in the latest release's record.

Each entry needs a step in `docs/upgrading.md`. The tests fail for any other difference, and for an
entry that is not one.
"""

NEW_DEFAULTS = {"protection": "downing", "downing": "keep-majority", "self_fencing": None}
NEW_JOB_DEFAULTS = {"attempts": 10}
REMOVED_NAMES = {"node.django.to_thread"}
REMOVED_METRICS = {"tenure_tasks_ended"}
