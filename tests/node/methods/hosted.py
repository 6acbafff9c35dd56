"""One member that hosts a class, for the tests of declarations."""

import contextlib
from types import SimpleNamespace

from node.testkit import World


@contextlib.contextmanager
def hosted(cls):
    """Yield a proxy on the host, a function that awaits a call there, and the host's warnings."""
    with World(1, "a", setup=[cls]) as world:
        system = world.until_all_up().system("a")
        yield SimpleNamespace(
            world=world,
            proxy=world["a"].call(system.entities, cls)["x"],
            run=lambda call: world.run(call, node="a"),
            warnings=lambda: [" ".join(each) for each in system.runtime.diagnostics.warnings],
        )
