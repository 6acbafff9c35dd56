"""A release that `World.deploy` loads behaves like an imported module."""

import traceback

import pytest

from node.testkit.releases import loaded


def test_relative_imports_and_tracebacks_give_no_warning(tmp_path, monkeypatch):
    package = tmp_path / "released_package"
    package.mkdir()
    (package / "numbers.py").write_text("ZERO = 0\n")
    (package / "app.py").write_text("from .numbers import ZERO\ndef divide(): return 1 / ZERO\n")
    monkeypatch.syspath_prepend(tmp_path)
    with loaded("released_package.app") as module, pytest.raises(ZeroDivisionError) as raised:
        module.divide()
    assert "return 1 / ZERO" in "".join(traceback.format_exception(raised.value))
