"""The baseline of `bench tracing` pays for no tracing."""

import re

from bench import tracing

CHECK = re.compile(r"(tracer|end_span) is (not )?None|\.trace is (None|asker)")


def files_with_checks(root):
    packages = (root / "node/actors", root / "node/persistence")
    paths = [path for package in packages for path in package.rglob("*.py")]
    return [path.name for path in paths if CHECK.search(path.read_text())]


def test_the_baseline_has_no_check_for_tracing_in_any_subpackage(tmp_path):
    tracing._copy_source(tmp_path, is_stripped=True)
    assert files_with_checks(tracing.ROOT)
    assert files_with_checks(tmp_path) == []
