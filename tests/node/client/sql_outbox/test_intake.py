"""Which held calls the reader asks for."""

from node.client.sql_outbox.intake import Intake, Load
from node.storage.sql.tables import Call


def test_a_recipient_stays_ready_if_the_page_ends_before_its_held_calls():
    """Covers I-1961."""
    intake = Intake(lambda _: Load())
    intake.found_held(["large", "small"])
    resumed, _ = intake.to_resume(Load())
    page = [Call(1, "id", "large", "add", b"", b"", is_held=True)]
    assert intake.split(page, resumed, Load()) == (page, [])
    assert intake.to_resume(Load())[0] == ["small"]

    intake.split([], ["small"], Load())
    assert not intake.has_ready
