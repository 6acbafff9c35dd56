"""What editors and process pools need of the exported names. tests/checkers has the types."""

import copy
import dataclasses
import importlib
import inspect
import pickle
import subprocess
import sys

import pytest

import lease
import node
from gossip import NodeId
from lease.version import VERSION
from node.actors.declaring.option_places import OPTIONS
from node.client.settings import ClientSettings
from node.journal import errors as journal_errors
from node.settings.options import ClientOptions, SettingsOptions
from node.system.host_options import HostedEntity, HostedSingleton
from tests.style.sources import ROOT

MODULES = [node, lease, journal_errors, importlib.import_module("node.testkit")]
VALUES = [getattr(module, name) for module in MODULES for name in dir(module)]
ERRORS = {each for each in VALUES if isinstance(each, type) and issubclass(each, BaseException)}
WITH_FIELDS = [
    node.ActorFailedError("KeyError", "rows"),
    node.RecoveryError("report/may", 3, "damaged"),
    node.HostLostError.of(NodeId("127.0.0.1", 1, 2), "lost"),
    journal_errors.trimmed_error("report", 1, 5),
    journal_errors.went_back_error("report", 5, 1),
    lease.StaleTokenError("ingest", 1, 2),
    lease.WriteConflict(None),
    lease.LeaseUnavailableError("busy", retry_after_s=2),
]


def test_a_fresh_import_lists_the_exports_and_has_the_version():
    program = "import node; print(*dir(node)); print(node.__version__)"
    output = subprocess.check_output([sys.executable, "-c", program], cwd=ROOT, timeout=120)
    names, version = output.decode().splitlines()
    assert {*node.__all__, "__version__"} <= set(names.split())
    assert version == VERSION


@pytest.mark.parametrize(
    ("options", "settings"), [(SettingsOptions, node.Settings), (ClientOptions, ClientSettings)]
)
def test_type_checkers_know_each_setting(options, settings):
    assert options.__optional_keys__ == {each.name for each in dataclasses.fields(settings)}


def test_each_exported_function_and_method_has_a_signature():
    """Covers I-2061. It evaluates annotations, which may name what only a type checker imports."""
    classes = [each for each in VALUES if inspect.isclass(each)]
    members = [each for cls in classes for _, each in inspect.getmembers_static(cls)]
    members += [each.fget for each in members if isinstance(each, property)]
    functions = {inspect.unwrap(each) for each in (*VALUES, *members) if inspect.isroutine(each)}

    assert node.PersistentActor.reminders.fget in functions
    for each in filter(inspect.isfunction, functions):
        assert len(inspect.signature(each).parameters) >= each.__code__.co_argcount


def test_type_checkers_know_each_option_of_host():
    typed = HostedEntity.__optional_keys__ | HostedSingleton.__optional_keys__
    assert typed == {name for name, option in OPTIONS.items() if option.place == "host"}


@pytest.mark.parametrize("cls", sorted(ERRORS, key=str), ids=lambda cls: cls.__name__)
def test_error_survives_pickling(cls):
    error = next((each for each in WITH_FIELDS if type(each) is cls), None) or cls("text")
    error.add_note("a note")
    for copied in (pickle.loads(pickle.dumps(error)), copy.copy(error)):
        assert type(copied) is cls
        assert (str(copied), copied.args, vars(copied)) == (str(error), error.args, vars(error))


class SoldOutError(node.DomainError):
    left: int


@dataclasses.dataclass(slots=True)
class SlottedError(node.DomainError):
    left: int


@pytest.mark.parametrize("cls", [SoldOutError, SlottedError])
def test_the_fields_of_an_applications_error_survive_pickling(cls):
    error = cls(left=3)
    error.add_note("a note")
    copied = pickle.loads(pickle.dumps(error))
    assert (type(copied), copied.left, copied.__notes__) == (cls, 3, ["a note"])
