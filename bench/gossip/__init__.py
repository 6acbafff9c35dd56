"""Membership benchmarks, simulated and with real processes."""
