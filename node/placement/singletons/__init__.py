"""Cluster singletons: their instances, proxies and leases.

Start at `host.py` and `proxy.py`. The package `singleton` decides where an instance runs. Its lease
is released only after the instance has terminated.
"""

PREFIX = "/singleton/"
