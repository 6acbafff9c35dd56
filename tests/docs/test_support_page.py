"""The support page agrees with the package, and no text installs tenure from an index."""

import re
import shlex
import tomllib

from packaging.requirements import Requirement

from node.journal.sqlite_database import VERSION_MIN
from tests.compat.release import COMMITS, LATEST
from tests.docs.pages import page, section
from tests.style.sources import ROOT, WHEEL_PACKAGES, files

PAGE = "docs/support.md"
PROJECT = tomllib.loads(page("pyproject.toml"))["project"]


def test_each_command_installs_what_its_extra_does():
    rows = re.findall(r"\| `(\w+)` \| `pip install (.+)` \|", section(PAGE, "Optional libraries"))
    extras = PROJECT["optional-dependencies"]
    public = extras.keys() - {"test", "dev", "docs"}
    assert {name: shlex.split(words) for name, words in rows} == {e: extras[e] for e in public}


def test_the_listed_commit_is_that_of_the_latest_release():
    rows = re.findall(r"(?m)^\| ([\d.]+) \| `(\w+)` \|$", section(PAGE, "Installing a release"))
    assert rows == [(LATEST, COMMITS[LATEST])]


def test_the_import_names_are_those_of_the_wheel():
    sentence = re.search(r"top-level packages: ([^.]+)", page(PAGE))[1]
    assert set(re.findall(r"`(\w+)`", sentence)) == set(WHEEL_PACKAGES)


def test_the_versions_are_those_that_are_declared_and_tested():
    least, listed = re.search(r"\| CPython \| (\S+) or later \|(.+)\|", page(PAGE)).groups()
    tested = re.search(r"(?m)^VERSIONS := (.+)", page("Makefile"))[1].split()
    classifiers = "\n".join(PROJECT["classifiers"])
    assert PROJECT["requires-python"] == f">={least}"
    assert re.findall(r"3\.\d+", listed) == tested == re.findall(r"3\.\d+", classifiers)
    assert re.findall("Operating System :: (.+)", classifiers) == ["POSIX :: Linux"]
    assert "| SQLite | {}.{} or later".format(*VERSION_MIN) in page(PAGE)


def test_the_required_kubernetes_is_that_of_the_chart():
    least = re.search(r"\| Kubernetes \| (\S+) or later", page(PAGE))[1]
    assert f'kubeVersion: ">={least}.0-0"' in page("examples/helm/tenure/Chart.yaml")


def test_each_page_installs_an_optional_library_with_its_bounds():
    """Without a bound, pip keeps an installed version that is too old."""
    extras = PROJECT["optional-dependencies"]
    wanted = {Requirement(line).name: line for line in extras["test"] + extras["otel"]}
    del wanted["uvicorn"]  # Only the tests need its minimum.
    for path in ROOT.glob("docs/*.md"):
        for command in re.findall(r"`pip install ([^`]+)`", path.read_text()):
            for word in shlex.split(command):
                assert word == wanted.get(re.split("[<>=]", word)[0], word), path.name


def test_no_page_or_error_installs_tenure_by_its_name():
    """The name is not registered, so such a command fails or installs a stranger's package."""
    by_name = re.compile(
        r"""(?<![\w/])tenure\[|(pip install|uv add)( -\S+)* ['"]?tenure(?![\w/-])"""
    )
    pages = [*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("examples/**/*.md")]
    paths = [*pages, *files(*WHEEL_PACKAGES, "examples")]
    assert [str(path) for path in paths if by_name.search((ROOT / path).read_text())] == []
