"""The examples and recipes pass their tests although each handler fails once."""

import subprocess
import sys

import pytest

from tests.compat.release import ROOT

FILES = [
    "tests/docs/test_recipes.py",
    "tests/docs/test_stream_example.py",
    "tests/node/services/feeds/test_agent_example.py",
    "tests/node/services/feeds/test_chat_example.py",
    "tests/scenarios/persistence/test_bank_example.py",
    "tests/scenarios/persistence/test_examples.py",
    "tests/scenarios/persistence/test_webhooks_example.py",
]
COUNTS_RUNS_OF_A_HANDLER = "test_a_job_that_has_given_up_on_a_permit_never_uses_it"


@pytest.mark.slow
@pytest.mark.core
def test_no_example_needs_a_handler_to_run_only_once():
    plugins = ["-p", "tests.support.failing_handlers", "-p", "no:cacheprovider"]
    command = [sys.executable, "-m", "pytest", *plugins, "-k", f"not {COUNTS_RUNS_OF_A_HANDLER}"]
    ran = subprocess.run([*command, *FILES], cwd=ROOT, capture_output=True, text=True, check=False)
    assert ran.returncode == 0, ran.stdout[-5000:]
