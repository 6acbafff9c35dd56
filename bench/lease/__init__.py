"""Lease benchmarks: latency, takeovers, pauses, outages and load."""
