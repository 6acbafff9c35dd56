"""The stand-in mode of the simulations, and the injected bugs that it must detect."""

import json

import pytest

from node.testkit.campaigns import command as simulate
from node.testkit.campaigns.stand_in_sabotage import SABOTAGES

VIOLATION_OF = {
    "fenced-post-repeated": "transfers",
    "doubtful-tell-repeated": "stored more than once",
    "unmarked-stand-in": "handled and lost",
    "every-job-stands-in": "two attempts",
    "fenced-ask-repeated": "stored twice",
}


def result_of(tmp_path, *flags):
    path = tmp_path / "runs.json"
    assert simulate.main([*flags, "--jobs=1", f"--json={path}"]) == 0
    return json.loads(path.read_text())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("subject", "level"), [("persistence", "none"), ("feeds", "downing+lease")]
)
@pytest.mark.core
def test_false_alarms_cause_no_violation(subject, level, tmp_path, how_many):
    flags = (
        f"--subject={subject}",
        f"--protection={level}",
        f"--seeds={how_many(short=2, long=1000)}",
    )
    assert result_of(tmp_path, "--stand-ins", *flags)["coverage_false_alarm"] >= 0.5


@pytest.mark.slow
@pytest.mark.parametrize("bug", SABOTAGES)
def test_an_injected_bug_causes_its_violation(bug, tmp_path):
    (found,) = result_of(tmp_path, f"--sabotage={bug}", "--nodes=3", "--seeds=100")["found"]
    assert VIOLATION_OF[bug] in " ".join(found["what"])


def test_only_persistent_subjects_have_the_mode(capsys):
    assert simulate.main(["--stand-ins"]) == 2
    assert "--subject persistence or feeds" in capsys.readouterr().err
