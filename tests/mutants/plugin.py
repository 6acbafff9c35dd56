"""A pytest plugin that runs slow tests last, and logs each outcome as soon as it is known.

The log must survive a process that a bug crashes, or that the hang guard ends.
"""

import json

import pytest

# These show that the entry is wrong, and not that a test judges behaviour.
_INVALID = (ImportError, SyntaxError, NameError)


def pytest_addoption(parser):
    parser.addoption("--outcomes", help="the file to which each outcome is appended")
    parser.addoption("--without", action="append", default=[], help="the exact id of a test")


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config, items):
    items[:] = [item for item in items if item.nodeid not in config.getoption("--without")]
    items.sort(key=lambda item: item.get_closest_marker("slow") is not None)


def _log(item, outcome):
    with open(item.config.getoption("--outcomes"), "a", encoding="utf-8") as log:
        print(json.dumps([item.nodeid, outcome]), file=log)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    _log(item, "failed")  # unless a later line replaces this one
    item.stash[_OUTCOME] = "passed"
    result = yield
    _log(item, item.stash[_OUTCOME])
    return result


_OUTCOME = pytest.StashKey[str]()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    report = yield
    if not report.passed and item.stash[_OUTCOME] == "passed":
        is_invalid = call.excinfo is not None and call.excinfo.errisinstance(_INVALID)
        item.stash[_OUTCOME] = "invalid" if report.failed and is_invalid else report.outcome
    return report
