"""Only `node/base/interpreter.py` reads frames, the collector's graph and the private state of
tasks, and its assumptions do not multiply."""

import ast
import re

from node.actors.gating.interpreter_check import PROBES
from tests.style.sources import WHEEL_PACKAGES, files, tree

INTERNALS = re.compile(
    r"_getframe\w*|_current_frames|currentframe|(walk|extract|format|get|print)_stack"
    r"|inspect\.(stack|trace)|get(inner|outer)frames|get(coroutine|generator|asyncgen)locals"
    r"|f_(back|code|globals|locals|lineno|lasti)|(cr|gi|ag)_(frame|await|yieldfrom)"
    r"|get_referents|get_referrers|get_objects|is_tracked|getrefcount|__flags__"
    r"|_fut_waiter|_log_traceback|_must_cancel|_GatheringFuture|_exit_callbacks"
)
# These use documented attributes, and infer nothing from them.
ALLOWED = {
    "node/actors/gating/guard.py": {"cr_await", "cr_frame"},  # forwarded for debuggers
    "node/persistence/instance/running.py": {"cr_frame"},  # None once a coroutine has ended
    "node/cli/application.py": {"f_code"},  # the file names in a traceback
    "node/cli/dev.py": {"f_code"},
    "node/operations/reports/failures.py": {"f_code"},
}
# Any release of Python may break one of these. Remove a name with its assumption, but add none.
ASSUMPTIONS = {
    "returned calls",
    "task starters",
    "task awaiters",
    "attributes",
    "stacks",
    "cleanup",
    "with blocks",
    "task joiners",
    "timed waits",
    "timers",
    "overdue timeouts",
    "awaited futures",
    "unretrieved errors",
    "reference counts",
    "running code",
}


def internals_in(module):
    names = set()
    for node in ast.walk(module):
        if isinstance(node, ast.Attribute):
            names |= {node.attr, f"{getattr(node.value, 'id', '')}.{node.attr}"}
        elif isinstance(node, ast.alias):
            names.add(node.name)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str):
            names.add(node.value)
    return set(filter(INTERNALS.fullmatch, names))


def test_one_module_reads_the_interpreters_internals():
    found = {str(path): internals_in(tree(path)) for path in files(*WHEEL_PACKAGES)}
    assert found.pop("node/base/interpreter.py")
    assert {path: names for path, names in found.items() if names} == ALLOWED


def test_no_assumption_about_the_interpreter_is_added():
    assert set(PROBES) == ASSUMPTIONS, "replace an assumption, or give users an explicit call"


def test_each_spelling_is_found():
    source = "from gc import is_tracked; inspect.stack(); a.b.f_back; getattr(task, '_fut_waiter')"
    expected = {"is_tracked", "inspect.stack", "f_back", "_fut_waiter"}
    assert internals_in(ast.parse(source)) == expected
