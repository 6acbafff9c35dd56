"""The journal names a module to import, and nothing else to run."""

import sys

import pytest

from node.jobs.forms import exceptions
from node.jobs.forms.stored_classes import find_class
from node.storage.work import payloads

DECLINED = "class Declined(Exception): pass\n"
TRACE = "open(__file__ + '.ran', 'w').close()\n"


@pytest.fixture
def package(tmp_path, monkeypatch):
    (folder := tmp_path / "lazy_sdk").mkdir()
    (folder / "__init__.py").touch()
    monkeypatch.syspath_prepend(tmp_path)
    yield folder
    for name in [each for each in sys.modules if each.startswith("lazy_sdk")]:
        del sys.modules[name]


def rebuilt(module, name):
    """Return the class of a stored `KeyError` subclass, and the name of the class that is lost."""
    data = payloads.join([[module, name], ["builtins", "KeyError"]], "", [], [], None, True)
    return type(exceptions.rebuild(data, __name__).error), exceptions.lost_class(data, __name__)


def test_a_module_that_is_not_loaded_is_imported(package):
    (package / "errors.py").write_text(DECLINED)
    assert rebuilt("lazy_sdk.errors", "Declined") == (sys.modules["lazy_sdk.errors"].Declined, "")


def test_a_lazy_attribute_or_an_alias_counts_as_the_class(package):
    (package / "errors.py").write_text(DECLINED)
    lazy = "def __getattr__(name):\n    from lazy_sdk.errors import Declined\n    return Declined"
    (package / "old.py").write_text(lazy)
    assert rebuilt("lazy_sdk.old", "Refused") == (sys.modules["lazy_sdk.errors"].Declined, "")


@pytest.mark.parametrize(
    "source",
    [
        None,
        "",
        "raise RuntimeError",
        "raise SystemExit(2)",
        "import a_module_that_was_deleted",
        "class (",
        "def __getattr__(name): raise OSError",
        f"def Declined(*arguments):\n    {TRACE}",
        f"class Declined:\n    def __new__(*arguments):\n        {TRACE}",
        "class Declined(BaseException): pass",
    ],
)
def test_anything_but_an_importable_exception_class_gives_the_base_class(package, source):
    if source is not None:
        (package / "errors.py").write_text(source)
    assert rebuilt("lazy_sdk.errors", "Declined") == (KeyError, "Declined")
    assert not list(package.glob("*.ran"))


@pytest.mark.parametrize("module", ["", ".errors", "lazy_sdk.__main__", "lazy_sdk.__main__.x"])
def test_no_program_is_run(package, module):
    (package / "__main__.py").write_text(TRACE + DECLINED)
    assert find_class(module, "Declined", __name__) is None
    assert not list(package.glob("*.ran"))


def test_the_running_script_stands_for_its_module(package, monkeypatch):
    (script := package / "app.py").write_text(TRACE + DECLINED)
    monkeypatch.setattr(sys.modules["__main__"], "__file__", str(script), raising=False)
    monkeypatch.setattr(sys.modules["__main__"], "Declined", OSError, raising=False)
    assert find_class("lazy_sdk.app", "Declined", __name__) is OSError
    assert not list(package.glob("*.ran"))
