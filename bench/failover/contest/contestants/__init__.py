"""One file per tool, with its deployment and the program of its replicas. Start with `base`.

A peer's file also runs in that peer's environment. So at its top it imports neither the peer's
library nor tenure.
"""
