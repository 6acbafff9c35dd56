"""Real members on a PostgreSQL journal report common mistakes, and store nothing of them."""

import pytest

from bench.harness.ports import free_ports
from bench.harness.processes import Members
from node import ActorFailedError, AskTimeoutError, BlockingClient
from tests.conftest import loop_name
from tests.postgresql import mistakes_app
from tests.processes.outputs import ask
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.postgresql, pytest.mark.real_loop]


def test_a_forgotten_await_a_changing_task_and_a_hung_handler(url, tmp_path):
    ports, app = free_ports(2), f"{mistakes_app.__name__}:setup"
    with Members(tmp_path, loop=loop_name()) as members:
        members.poll_s = 0.1
        options = {"seeds": ports[:1], "app": app, "http": True, "arguments": ["--journal", url]}
        started = [members.start(f"m{port}", port=port, **options) for port in ports]
        members.wait_all_up(started)

        def is_logged(text):
            return any(text in member.log() for member in started)

        def is_slow():
            problems = ask(started[1], "/problems")["problems"]
            return ("handler", ["Card.move"]) in [(row["kind"], row["names"]) for row in problems]

        with BlockingClient(seeds=[started[0].address], connect_timeout_s=PATIENCE_S) as client:
            cards = client.entities(mistakes_app.Card)
            cards["ann"].add(100)
            with pytest.raises(ActorFailedError, match=r"has not awaited Card\.add"):
                cards["ann"].give("bob", 30)
            assert (cards["ann"].points(), cards["bob"].points()) == (100, 0)

            members.wait("the task fails", lambda: is_logged("outside a handler"), PATIENCE_S)
            assert client.singleton(mistakes_app.Ingest).position() == 0

            def has_begun():
                with pytest.raises(AskTimeoutError):
                    cards["mover"].move.options(key="once", timeout_s=0.5)()
                return cards["from"].points()

            members.wait("the command begins", has_begun, PATIENCE_S)
            members.wait("the handler is a problem", is_slow, PATIENCE_S)
            members.wait("it is interrupted", lambda: is_logged("within an hour"), PATIENCE_S)
            cards["signal"].add(1)
            members.wait("its next run ends", lambda: cards["to"].points(), PATIENCE_S)
            assert (cards["from"].points(), cards["to"].points()) == (-30, 30)
