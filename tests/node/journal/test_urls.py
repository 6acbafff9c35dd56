"""Journal URLs and their errors."""

import pytest

from node.journal.urls import journal_from_url


@pytest.mark.parametrize(
    ("url", "location"),
    [
        ("memory:", "memory:"),
        ("sqlite:journal.db", "sqlite://{}/journal.db"),
        ("sqlite://{}/journal.db", "sqlite://{}/journal.db"),
        ("postgres+asyncpg://u:hunter2@127.0.0.1:1/app", "postgresql://localhost:1/app"),
    ],
)
async def test_url_names_a_journal_and_creates_nothing(url, location, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    journal = journal_from_url(url.format(tmp_path))
    await journal.close()
    assert journal.location == location.format(tmp_path)
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        ("journal.db", "expected sqlite:"),
        ("", "expected sqlite:"),
        ("memory:name", "memory:"),
        ("etcd://u:hunter2@127.0.0.1:1", "postgresql://"),
        ("sqlite:", "sqlite:journal.db"),
        ("sqlite::memory:", "write memory:"),
        ("sqlite://journal.db", "sqlite:///journal.db"),
        ("sqlite:journal.db?mode=ro", "parameters"),
        ("sqlite:no-such-directory/journal.db", "no-such-directory"),
        ("postgresql://u:hunter2@127.0.0.1:1/app?sslmod=require", "sslmod"),
        ("postgresql://127.0.0.1:1/app&password=hunter2", "separator"),
    ],
)
def test_invalid_url_is_explained_without_its_password(url, expected):
    with pytest.raises(ValueError, match=expected) as raised:
        journal_from_url(url)
    assert "hunter2" not in str(raised.value)
