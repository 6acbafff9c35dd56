"""The test suite. README.md says where a test goes, and which harness it uses.

`conftest.py` registers this package for assertion rewriting, when this file is already imported.
PYTEST_DONT_REWRITE prevents pytest's warning about that, and applies to this file only.
"""
