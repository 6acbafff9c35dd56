"""Split brain resolution: downing strategies, contact and promises. Start at `machine`."""

import sys
from types import ModuleType


class _AbsenceModule(ModuleType):
    """The module `downing.absence` of release 0.1, which `downing.crashes` replaced."""

    @property
    def Absence(self) -> type:  # noqa: N802
        from downing.crashes import Crashes

        return Crashes


absence = sys.modules["downing.absence"] = _AbsenceModule("downing.absence")
