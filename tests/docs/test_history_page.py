"""The example of docs/stored-data.md."""

from node.testkit import World
from tests.docs.pages import block, page
from tests.node.monitoring.parcels import Depot


def test_the_change_is_listed_and_undone_as_the_page_shows(
    tmp_path, monkeypatch, capsys, expect_warning
):
    expect_warning("an operator has repaired states")
    source = block("docs/stored-data.md", "parcels")
    with World(seed=1, nodes="a") as world:
        depot = Depot(world, tmp_path, monkeypatch, capsys)
        depot.deploy(source + "T = Parcel")
        depot.call("7", "reweigh", 1200)
        time = depot.now()
        depot.call("7", "reweigh", 3)
        assert depot.run("state", "history", "parcel/7", "--limit", "1").partition("Z")[2] in page(
            "docs/stored-data.md"
        )
        command = block("docs/stored-data.md", "undo")
        times = {"2026-03-01T09:30Z": time, "2026-03-01T09:50Z": depot.now()}
        depot.run(*(times.get(word, word) for word in command.split()[1:]))
        assert '"grams": 1200' in depot.run("state", "get", "parcel/7")
