"""The manual defines the public API, so a name that the latest release documented must stay."""

from tests.api.record import documented_words
from tests.compat.release import ROOT
from tests.support.rolling_upgrade import old_source as old_source  # the fixture

NOT_API = {
    "a word of an example or of a quoted message": {
        *("DuePoller", "EndlessPoller", "keep_polling", "breaks", "tie", "m0", "m1", "m2")
    },
    "a name of Python or asyncpg": {"annotations", "create_pool", "max_size", "min_size"},
    "a word of a Kubernetes manifest": {
        *("Always", "Secret", "failureThreshold", "fieldPath", "fieldRef", "httpGet"),
        *("livenessProbe", "periodSeconds", "readOnly", "readinessProbe", "restartPolicy"),
        *("serviceAccountName", "sidecar", "sizeLimit", "timeoutSeconds", "valueFrom"),
    },
    "a word of a deleted caveat about steps": {"__del__", "semaphore"},
    "a word of a deleted caveat about foreign keys or archives": {
        *("ACTION", "LAST", "NO", "RESTRICT", "char", "db_constraint", "deletes", "ltree", "refer")
    },
    "removed, with an upgrade step": {"tasks_ended"},
}


def test_no_name_has_left_the_manual(old_source):
    released = {word for word in documented_words(old_source) if word.isidentifier()}
    assert {"ActorSystem", "drain_s"} <= released
    missing = released.difference(documented_words(ROOT), *NOT_API.values())
    assert sorted(missing) == [], "document each name in docs/*.md again, or add it to NOT_API"
