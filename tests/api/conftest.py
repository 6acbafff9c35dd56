"""Members in the test's own process survive a stall of that process."""

from tests.support.patience import patient_members

__all__ = ["patient_members"]
