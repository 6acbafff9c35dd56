"""Turn a member's command line into its settings, to run, check or guard it."""

import argparse
from collections.abc import Mapping
from dataclasses import replace

from node.settings.loader import load_settings
from node.settings.model import DEFAULT_PORT, Settings, setting_types
from node.settings.one_cluster import check_one_cluster


def member_settings(parsed: argparse.Namespace, environ: Mapping[str, str]) -> Settings:
    """`parsed` comes from `member_parser`. Raises `SettingsError`."""
    is_supervised = parsed.processes is not None
    settings = _supervised_settings(parsed, environ) if is_supervised else _load(parsed, environ)
    check_one_cluster(settings)
    return settings


def _supervised_settings(parsed: argparse.Namespace, environ: Mapping[str, str]) -> Settings:
    from node.cli.supervisor import UNNAMED_SEEDS, check_processes

    settings = _load(parsed, environ, seeds=UNNAMED_SEEDS)
    if settings.discovery == "lease" and settings.seeds == UNNAMED_SEEDS:
        settings = replace(settings, seeds=())  # the members need no default seeds
    check_processes(parsed.processes, settings)
    return settings


def guard_settings(parsed: argparse.Namespace, environ: Mapping[str, str]) -> Settings:
    """Like `member_settings`, but a sidecar joins no cluster, and so needs no seeds."""
    return _load(parsed, environ, seeds=("127.0.0.1:1",))


def _load(parsed: argparse.Namespace, environ: Mapping[str, str], **defaults: object) -> Settings:
    flags = {name: getattr(parsed, name) for name in setting_types()}
    return load_settings(flags, environ, parsed.config, defaults={"port": DEFAULT_PORT, **defaults})
