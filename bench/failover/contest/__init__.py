"""One scheduler among three replicas, on tenure and on its peers, through the same faults.

Start with `trial`, which injects a fault, and `contestants`, which has one file per tool. All
contestants are judged by the same record of their acts, and none has a route out of its network.
"""
