"""Load settings from flags, the environment and a TOML file, in that order of precedence.

`--ack-timeout-s`, `TENURE_ACK_TIMEOUT_S` and `[ack] timeout_s` name the same setting. This module
converts types; `Settings` validates the values.
"""

from __future__ import annotations

import re
import types
from collections.abc import Iterable, Mapping

from node.errors import SettingsError
from node.settings.model import (
    Settings,
    check_type,
    setting_types,
    settings_from,
    unknown_setting,
    wrong_type,
)

ENVIRONMENT_PREFIX = "TENURE_"

# The command line reads these itself.
NOT_SETTINGS = frozenset({"TENURE_LOOP", "TENURE_CONFIG"})

# Kubernetes sets these in every container of a namespace that has a Service named `tenure` or
# `tenure-*`: TENURE_SERVICE_HOST, TENURE_PORT_25520_TCP_ADDR, TENURE_PORT=tcp://….
_SERVICE_NAME = re.compile(
    r"TENURE_(\w+_)?(SERVICE_HOST|SERVICE_PORT(_\w+)?|PORT_\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)"
)
_SERVICE_PORT_NAME = re.compile(r"TENURE_(\w+_)?PORT")
_SERVICE_PORT_VALUE = re.compile(r"(tcp|udp|sctp)://.*")

# A TOML key cannot be both a string and a table, so these settings have a name in their table.
SECTIONS = {"lease.url": "lease", "downing.strategy": "downing"}

NO_DEFAULTS: Mapping[str, object] = types.MappingProxyType({})

_TRUTH = {"1": True, "true": True, "yes": True, "0": False, "false": False, "no": False}


def load_settings(
    flags: Mapping[str, object],
    environ: Mapping[str, str],
    toml_path: str | None = None,
    *,
    defaults: Mapping[str, object] = NO_DEFAULTS,
) -> Settings:
    """Merge all sources into `Settings`.

    `flags` maps field names to values, or to None if a flag is absent. Empty environment variables
    and those in `service_variables` are ignored. `defaults` override only the defaults of
    `Settings`. Raises `SettingsError` for an unknown key, an invalid value or an unreadable file.
    """
    kinds = setting_types()
    values = dict(defaults)
    if toml_path is not None:
        values.update(_from_toml(toml_path, kinds))
    values.update(_from_environment(environ, kinds))
    values.update(_from_flags(flags, kinds))
    return settings_from(**values)


def service_variables(environ: Mapping[str, str]) -> list[str]:
    """List the `TENURE_*` variables that Kubernetes set for a Service; they are not settings."""
    return sorted(
        variable
        for variable, text in environ.items()
        if _SERVICE_NAME.fullmatch(variable)
        or (_SERVICE_PORT_NAME.fullmatch(variable) and _SERVICE_PORT_VALUE.fullmatch(text))
    )


def _from_flags(flags: Mapping[str, object], kinds: Mapping[str, type]) -> dict[str, object]:
    values = {}
    for name, value in flags.items():
        if value is None:
            continue
        if name not in kinds:
            raise unknown_setting(flag_name(name), name, flag_name)
        if isinstance(value, str):
            values[name] = _from_text(flag_name(name), value, kinds[name])
        else:
            values[name] = check_type(flag_name(name), value, kinds[name])
    return values


def _from_environment(environ: Mapping[str, str], kinds: Mapping[str, type]) -> dict[str, object]:
    known = {environment_name(name): name for name in kinds}
    ignored = NOT_SETTINGS.union(service_variables(environ))
    values = {}
    for variable, text in sorted(environ.items()):
        if not variable.startswith(ENVIRONMENT_PREFIX) or variable in ignored or text == "":
            continue
        if variable not in known:
            word = variable.removeprefix(ENVIRONMENT_PREFIX).lower()
            raise unknown_setting(f"environment variable {variable}", word, environment_name)
        name = known[variable]
        values[name] = _from_text(f"environment variable {variable}", text, kinds[name])
    return values


def _from_toml(path: str, kinds: Mapping[str, type]) -> dict[str, object]:
    import tomllib  # lazy: most members have no file

    try:
        with open(path, "rb") as file:
            document = tomllib.load(file)
    except OSError as error:
        raise SettingsError(
            f"config={path!r} cannot be read ({error.strerror}): pass a readable TOML file"
        ) from error
    except (ValueError, RecursionError) as error:  # bad syntax, encoding, number or nesting
        raise SettingsError(
            f"config={path!r} is not valid TOML ({error}): write one `key = value` per line"
        ) from error
    values: dict[str, object] = {}
    for key, value in _flattened(document, ""):
        where = f"{path}: {key}"
        name = SECTIONS.get(key, key.replace(".", "_"))
        if name not in kinds:
            raise unknown_setting(where, name, str)
        if name in values:
            raise SettingsError(f"{where} is set twice, at top level and in a table: remove one")
        values[name] = check_type(where, value, kinds[name])
    return values


def flag_name(setting: str) -> str:
    """`ack_timeout_s` → `--ack-timeout-s`. List flags are singular: `seeds` → `--seed`."""
    singular = {"seeds": "seed", "roles": "role"}.get(setting, setting)
    return "--" + singular.replace("_", "-")


def environment_name(setting: str) -> str:
    """`ack_timeout_s` → `TENURE_ACK_TIMEOUT_S`."""
    return ENVIRONMENT_PREFIX + setting.upper()


def _flattened(table: Mapping[str, object], prefix: str) -> Iterable[tuple[str, object]]:
    """Yield (`table.key`, value) for each leaf."""
    for key, value in table.items():
        if isinstance(value, dict):
            yield from _flattened(value, f"{prefix}{key}.")
        else:
            yield f"{prefix}{key}", value


def _from_text(where: str, text: str, kind: type) -> object:
    """Convert `text` to `kind`. Lists are comma-separated."""
    if kind is tuple:
        return tuple(part.strip() for part in text.split(",") if part.strip())
    if kind is str:
        return text
    if kind is bool and text.lower() in _TRUTH:
        return _TRUTH[text.lower()]
    try:
        if kind is int:
            return int(text)
        if kind is float:
            return float(text)
    except ValueError:
        pass
    raise wrong_type(where, text, kind)
