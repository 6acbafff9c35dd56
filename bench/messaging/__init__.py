"""The messaging benchmark: throughput and latency of tenure, plain pyzmq and other libraries.

Keep this file free of imports: the peers' environments lack tenure's dependencies.
"""
