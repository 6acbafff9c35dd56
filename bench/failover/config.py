"""`--config FILE`: give the members the timings and the strategy of a user's configuration."""

from __future__ import annotations

import argparse
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from node.errors import SettingsError
from node.settings.loader import flag_name, load_values
from node.settings.model import LEASED_LEVEL, LEVELS, Settings
from node.testkit.campaigns.failover import settings_at, takeover_limit_s
from node.testkit.campaigns.urls import STORE_URL


@dataclass(frozen=True)
class Config:
    """The values in the file at `path`. Without a file, members have the default settings."""

    path: str | None = None
    values: Mapping[str, Any] = field(default_factory=dict, hash=False)

    def settings(self, level: str = LEASED_LEVEL) -> Settings:
        return Settings(**settings_at(level, self.values, STORE_URL))

    def flags(self, level: str, lease: str) -> list[str]:
        """Return a member's flags. They name the store `lease` only if it is needed."""
        found = []
        for name, value in settings_at(level, self.values, lease).items():
            found += [flag_name(name), ",".join(value) if name == "roles" else str(value)]
        return found

    @property
    def takeover_limit_s(self) -> float:
        """The longest takeover at any level."""
        return max(takeover_limit_s(self.settings(level)) for level in LEVELS)


def load(path: str) -> Config:
    """The argument type of `--config`."""
    try:
        config = Config(path, load_values({}, {}, path))
        for level in LEVELS:
            config.settings(level)
    except SettingsError as error:
        raise argparse.ArgumentTypeError(str(error)) from None
    return config
