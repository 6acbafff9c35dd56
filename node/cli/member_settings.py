"""Turn a member's command line into its settings, for running it and for `tenure check`."""

from __future__ import annotations

import argparse
from collections.abc import Mapping
from dataclasses import replace

from node.settings.loader import load_settings
from node.settings.model import DEFAULT_PORT, Settings, setting_types


def member_settings(parsed: argparse.Namespace, environ: Mapping[str, str]) -> Settings:
    """`parsed` comes from `member_parser`. Raises `SettingsError`."""
    flags = {name: getattr(parsed, name) for name in setting_types()}
    defaults: dict[str, object] = {"port": DEFAULT_PORT}
    if parsed.processes is None:
        return load_settings(flags, environ, parsed.config, defaults=defaults)
    from node.cli.supervisor import UNNAMED_SEEDS, check_processes

    defaults["seeds"] = UNNAMED_SEEDS
    settings = load_settings(flags, environ, parsed.config, defaults=defaults)
    if settings.discovery == "lease" and settings.seeds == UNNAMED_SEEDS:
        settings = replace(settings, seeds=())  # the members need no default seeds
    check_processes(parsed.processes, settings)
    return settings
