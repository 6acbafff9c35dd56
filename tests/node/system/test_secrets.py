"""No output of a member contains the password in a store's URL."""

import io
import logging
import traceback

import pytest

from lease import cli as lease_cli
from lease import from_url
from node import ActorSystem, AskTimeoutError, JournalUnavailableError, Settings, SettingsError
from node.actors.supervision import failure_text
from node.cli import entry as cli
from node.entity_stores.urls import entity_store_of
from node.journal.urls import journal_from_url
from node.logs import JsonFormatter, TextFormatter
from tests.lease.connections.secret_urls import WITH_SECRETS
from tests.node.persistence.accounts import Account, Balance

VALID = ["etcd://app:SECRET@127.0.0.1:1", "postgresql://app@127.0.0.1:1/db?password=SECRET"]


def assert_clean(text):
    assert "SEC" not in text
    assert "RET" not in text


@pytest.mark.parametrize("url", VALID)
def test_settings_and_join_values_hide_the_password(url):
    settings = Settings(lease=url)
    assert settings.lease == url
    assert "127.0.0.1:1" in repr(settings)
    for shown in (settings, settings.agreement(), from_url(url), entity_store_of(url).identity):
        assert_clean(f"{shown} {shown!r}")


@pytest.mark.slow
async def test_a_failing_journal_hides_the_password(caplog):
    async with ActorSystem(journal=VALID[1]) as system:
        with pytest.raises(AskTimeoutError, match=r"127\.0\.0\.1:1") as timed_out:
            await system.spawn(Account, persistence_id="a").ask(Balance(), 0.1)
        with pytest.raises(JournalUnavailableError) as unavailable:
            await system.journal.read("a")
        shown = [system, system.settings, system.journal_state(), system.ready(), timed_out.value]
        shown += [journal_from_url(VALID[1]), unavailable.value, unavailable.value.__cause__]
        assert_clean(f"{shown} {[vars(record) for record in caplog.records]}")


@pytest.mark.parametrize("url", [*WITH_SECRETS, "etcd://app:SECRET\0@127.0.0.1:1"])
@pytest.mark.parametrize(
    "use",
    [from_url, entity_store_of, lambda url: Settings(lease=url), lambda url: Settings(journal=url)],
)
def test_errors_and_their_causes_hide_the_password(use, url):
    try:
        text = repr(use(url))
    except (ValueError, SettingsError) as error:
        text = "".join(line for line in traceback.format_exception(error) if line[0] != " ")
    assert_clean(text)


@pytest.mark.parametrize("value", [VALID[:1], VALID[0].encode()])
def test_setting_of_the_wrong_type_hides_the_password(value):
    with pytest.raises(SettingsError) as raised:
        Settings(lease=value)
    assert_clean(str(raised.value))


@pytest.mark.parametrize(
    ("main", "words"),
    [
        (cli.main, ["--leese", VALID[0]]),
        (cli.main, [VALID[0]]),
        (cli.main, ["--seed", VALID[0]]),
        (lease_cli.main, [VALID[0], "show"]),
        (lease_cli.main, ["show", "memory:", "name", VALID[0]]),
    ],
)
def test_usage_errors_hide_the_password(main, words, capsys):
    try:
        code = main(words)
    except SystemExit as stopped:
        code = stopped.code
    assert code == 2
    assert_clean(capsys.readouterr().err)


@pytest.mark.parametrize("formatter", [TextFormatter(), JsonFormatter()])
@pytest.mark.parametrize("url", VALID)
def test_logs_and_failure_texts_hide_the_password(formatter, url):
    error, out = OSError(f"cannot connect to {url}"), io.StringIO()
    handler = logging.StreamHandler(out)
    handler.setFormatter(formatter)
    logger = logging.Logger("secrets")  # noqa: LOG001 - must not reach the root logger
    logger.addHandler(handler)
    logger.error("opening %s", url, extra={"error": str(error)}, exc_info=error)
    assert out.getvalue().count("127.0.0.1:1") == 3
    assert_clean(out.getvalue() + failure_text(error))
