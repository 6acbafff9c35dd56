"""Run one job in a `Shop`, until it has ended or is refused."""

from tests.scenarios.jobs.drains.shop import Shop


def refusals(caplog):
    """Return why jobs were parked."""
    return [each.error for each in caplog.records if "is parked" in each.getMessage()]


def call(shop, run, name, takes_s=1, failures=0):
    """A step that returns its name, except that its first calls fail."""

    async def function():
        await shop.service(name, takes_s, shop.calls[name] < failures)
        return name

    return run.step(name, function)


def outcome_of(script, caplog, **options):
    """Return the result of `script(shop, run)`, its error or "refused", and the service's calls."""

    async def body(shop, run, actor, key):
        shop.actor = actor
        results.append(await script(shop, run))

    results = []
    with Shop(body, **options) as shop:
        shop.begin("x")
        shop.run_until(lambda: shop.ends or refusals(caplog), within_s=120)
        shop.run_for(s=2)  # for any task that is left
        outcome = (shop.ends["x"].error or results[-1]) if shop.ends else "refused"
        return outcome, dict(+shop.calls)
