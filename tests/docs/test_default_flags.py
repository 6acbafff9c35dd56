"""No page, example, manifest, unit or chart passes a value that is the default."""

import re
import subprocess

import pytest

from tests.docs.pages import page
from tests.style.sources import ROOT

# They explain these settings, or say what to pass to the members of an earlier release.
EXEMPT = re.compile(r"docs/(protection-levels|downing.*|configuration|upgrading.*)\.md")
IS = r"""(?:"?\s*[=:]\s*| )["']?"""  # in a flag, a variable, an argument, TOML, YAML or JSON
PASSES_A_DEFAULT = re.compile(
    rf"(?i)protection{IS}downing\b"
    rf"|downing{IS}(?:witness|keep)-majority"
    rf"|--self-fencing|self_?fencing{IS}(?:true|1)\b"
    r"|on_end=terminate_process"
)


@pytest.mark.parametrize(
    ("text", "is_found"),
    [
        ("tenure --protection downing+lease", True),
        ("- --downing=witness-majority", True),
        ('Settings(protection="downing")', True),
        ('downing = "witness-majority"', True),
        ("TENURE_PROTECTION: downing+lease", True),
        ("TENURE_SELF_FENCING=true", True),
        ("selfFencing: true", True),
        ("tenure --self-fencing", True),
        ("embed(on_end=terminate_process)", True),
        ("tenure --protection none --no-self-fencing", False),
        ('downing = "store"', False),
        ("self_fencing=False", False),
    ],
)
def test_the_search_knows_each_form(text, is_found):
    assert bool(PASSES_A_DEFAULT.search(text)) == is_found


def test_nothing_passes_a_default():
    command = ["git", "ls-files", "README.md", "docs/*.md", "examples"]
    paths = subprocess.check_output(command, cwd=ROOT, text=True).split()
    assert {"docs/leader.md", "examples/helm/tenure/values.yaml"} <= set(paths)
    found = [
        f"{path}:{number}: {match[0]}"
        for path in paths
        if not EXEMPT.fullmatch(path)
        for number, line in enumerate(page(path).splitlines(), 1)
        for match in PASSES_A_DEFAULT.finditer(line)
    ]
    assert not found, "\n".join(found)
