"""Read `tests/extended.toml`, which lists the slow cases that CI leaves to `make test-all`."""

import tomllib
from fnmatch import fnmatchcase
from pathlib import Path

LISTED = tomllib.loads((Path(__file__).parents[1] / "extended.toml").read_text("utf-8"))


def is_listed(test_id: str) -> bool:
    path, _, rest = test_id.removeprefix("tests/").partition("::")
    name, _, case = rest.removesuffix("]").partition("[")
    entries = LISTED.get(path, {})
    if name not in entries:
        name = next((pattern for pattern in entries if fnmatchcase(name, pattern)), name)
    return any(fnmatchcase(case, pattern) for pattern in entries.get(name, ()))
