"""Import an internal module in a program that also runs under the previous release."""

import importlib
import importlib.util

IN_THE_RELEASE = {
    "node.jobs.api": "node.persistence.work.job.runs",
    "node.jobs.forms.results": "node.persistence.work.job.results",
    "node.network.transport.wire": "node.transport.wire",
    "node.network.zeromq.limits": "node.transport.zeromq.limits",
    "node.services.limits.ledger": "node.limits.ledger",
}


def internal(name):
    """Return the module that has this name in the checkout."""
    is_checkout = importlib.util.find_spec("node.jobs") is not None
    return importlib.import_module(name if is_checkout else IN_THE_RELEASE[name])
