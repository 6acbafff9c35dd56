"""The manual defines the public API, so a name that the latest release documented must stay."""

from tests.api.record import documented_words
from tests.compat.release import ROOT
from tests.support.rolling_upgrade import old_source as old_source  # the fixture

NOT_API = {
    "a name of the standard library": {"run_in_executor"},
    "a type name in an example": {"conversation"},
    "a key of an internal file": {"lineage"},
    "a prefix of metrics that are documented in full": {"tenure_limit_"},
}


def test_no_name_has_left_the_manual(old_source):
    released = {word for word in documented_words(old_source) if word.isidentifier()}
    assert {"ActorSystem", "drain_s"} <= released
    missing = released.difference(documented_words(ROOT), *NOT_API.values())
    assert sorted(missing) == [], "document each name in docs/*.md again, or add it to NOT_API"
