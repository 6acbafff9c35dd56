"""Share the fixtures that start real processes and lengthen timeouts."""

from tests.processes.conftest import members
from tests.support.patience import patient_members

__all__ = ["members", "patient_members"]
