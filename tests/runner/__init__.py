"""The maintainer's commands that choose and run tests. They need only the standard library.

- `make release-check`: `parts.mk` has the parts, `release.py` runs and records them, and
  `keeper.py` ends their processes.
- `make test-changed`: `changed.py` chooses the slow tests.
- `durations.py` reads and sums pytest's reports.

Their tests are in `tests/style/`.
"""
