"""A job gets no refusal whose class it lacks, and can be resumed after one that it has missed."""

import pytest

from node import DomainError
from node.serialization import domain_errors
from tests.scenarios.jobs.repeats.releases import SoldOutError, released


async def of_a_child(code):
    await code.run.step("begin", code.show.begin)
    await code.run.result("end", code.show.book, "book")


SOURCES = {
    "step": lambda code: code.run.step("sell", code.show.sell),
    "function": lambda code: code.run.step("sell", lambda: code.show.sell()),
    "call": lambda code: code.show.sell.options(key=f"{code.run.key}/sell")(),
    "query": lambda code: code.show.price(),
    "child": of_a_child,
}
each_source = pytest.mark.parametrize("sell", SOURCES.values(), ids=SOURCES)


def refunding(sell):
    async def body(code):
        await code.step("charge")
        try:
            await sell(code)
        except SoldOutError:
            await code.step("refund")
        except DomainError:
            await code.step("ignore")

    return body


@each_source
def test_a_refusal_whose_class_the_member_lacks_parks_the_job(sell, monkeypatch):
    """Covers I-962."""
    monkeypatch.delitem(domain_errors._by_name, "releases.sold-out")
    with released(refunding(sell)) as app:
        app.deploy(refunding(sell))
        why = app.finish()
        assert ("SoldOutError" in why, "name=" in why, app.effects) == (True, True, ["charge"])
        monkeypatch.undo()
        assert (app.finish(), app.effects) == ("done", ["charge", "refund"])


@each_source
def test_an_uncaught_refusal_after_a_step_is_logged_and_can_be_resumed(sell, caplog):
    """Covers I-1363."""

    async def body(code):
        await code.step("charge")
        await sell(code)

    with released(body) as app:
        assert (app.finish(), type(app.ends[0].error)) == ("failed", SoldOutError)
        assert sum("has not caught a refusal" in each for each in caplog.messages) == 1
        app.deploy(refunding(sell))
        assert (app.call("resume"), app.finish()) == (True, "done")
        assert app.effects == ["charge", "refund"]


async def raises_its_own(code):
    await code.step("charge")
    raise SoldOutError


async def raises_after_an_undo(code):
    await code.step("charge")
    try:
        await SOURCES["step"](code)
    except SoldOutError:
        await code.step("refund")
        raise


@pytest.mark.parametrize("body", [SOURCES["step"], raises_its_own, raises_after_an_undo])
def test_a_refusal_that_leaves_nothing_to_undo_is_quiet_and_final(body, caplog):
    with released(body) as app:
        assert (app.finish(), app.call("resume")) == ("failed", False)
    assert not [each for each in caplog.messages if "a job has failed" in each]
