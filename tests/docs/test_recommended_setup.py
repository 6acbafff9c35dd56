"""The production page and the deployment examples name their cluster, and keep the defaults."""

from __future__ import annotations

import re
import tomllib

import pytest
import yaml

from tests.docs.pages import block, page


def flags_in(text: str) -> dict[str, str]:
    """Return the value of each flag, by the name of its setting."""
    found = re.findall(r"--([a-z-]+)[ =](\S+)", text)
    return {flag.replace("-", "_"): value for flag, value in found}


def settings_in(variables: dict[str, str]) -> dict[str, str]:
    return {name.removeprefix("TENURE_").lower(): value for name, value in variables.items()}


def pod_settings(kind: str) -> dict[str, str]:
    pod = yaml.safe_load(page("examples/kubernetes/poller.yaml"))["spec"]["template"]["spec"]
    (container,) = pod[kind]
    variables = {each["name"]: each.get("value") for each in container.get("env", [])}
    return settings_in(variables) | flags_in(" ".join(container["args"]))


def members() -> dict[str, dict[str, str]]:
    services = yaml.safe_load(page("examples/docker/compose.yaml"))["services"]
    variables = dict(re.findall(r"(?m)^(\w+)=(.*)", page("examples/systemd/tenure.env")))
    (command,) = re.findall(r"(?m)^ExecStart=.*", page("examples/systemd/tenure.service"))
    return {
        "production": tomllib.loads(block("docs/production.md", "settings")),
        "systemd": settings_in(variables) | flags_in(command),
        "kubernetes": pod_settings("containers"),
        **{f"compose-{n}": settings_in(services[f"member-{n}"]["environment"]) for n in (1, 2, 3)},
    }


@pytest.mark.parametrize("name", members())
def test_a_member_is_named_and_has_the_default_protection(name) -> None:
    shown = members()[name]
    assert shown.keys() >= {"store", "cluster_name", "cluster_key", "http_token_file"}
    assert shown.keys().isdisjoint({"protection", "downing", "self_fencing"})


def test_the_sidecar_guards_the_members_cluster() -> None:
    assert pod_settings("initContainers").items() <= pod_settings("containers").items()
    assert "cluster_name" in pod_settings("initContainers")
