"""The digest of a migration changes with what it uses, and with nothing else."""

import os
import subprocess
import sys
from types import ModuleType

import pytest

from node.projections.code_digest import code_digest

HELPERS = "def rounded(value): return round(value, 2)\ndef unused(): return 'spare'"
SOURCE = """
import functools, logging
from dataclasses import dataclass, field
from decimal import Decimal
from pydantic import BaseModel

RATES = {"eur": Decimal("1.1")}
logger = logging.getLogger("shop")

class Tax(BaseModel):
    percent: int = 19

@dataclass
class Price:
    cents: int
    unit: str = "cent"
    tags: list[str] = field(default_factory=lambda: ["net"])

    @classmethod
    def of(cls, value): return cls(value * 100)

@functools.cache
def rate(name, default=3): return RATES.get(name, default) or rate("eur")

def migrate(old):
    logger.info(Tax())
    return [Price.of(helpers.rounded(rate(each))) for each in old if each in {"a", "b", "c"}]

def handler(): return "unrelated"
"""


def digest(old="", new=""):
    helpers = ModuleType("helpers")
    exec(HELPERS.replace(old, new), vars(helpers))
    scope = {"__name__": __name__, "helpers": helpers}
    exec(SOURCE.replace(old, new), scope)
    return code_digest([scope["migrate"]])


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("if each in", "if each not in"),
        ('"c"', '"d"'),
        ("1.1", "1.2"),
        ("100", "10"),
        ("=3", "=4"),
        (", 2", ", 1"),
        ('"cent"', '"penny"'),
        ("net", "gross"),
        ("19", "7"),
    ],
)
def test_a_correction_changes_it(old, new):
    assert digest(old, new) != digest()


@pytest.mark.parametrize(
    ("old", "new"), [("unrelated", "x"), ("spare", "x"), ("\n\n", "\n\n# A comment\n")]
)
def test_other_changes_do_not(old, new):
    assert digest(old, new) == digest()


@pytest.mark.slow
def test_it_is_equal_in_another_process():
    command = [sys.executable, "-c", f"from {__name__} import digest; print(digest())"]
    output = subprocess.check_output(command, env=os.environ | {"PYTHONHASHSEED": "7"}, text=True)
    assert output.strip() == digest()
