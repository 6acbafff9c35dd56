"""Code shared by the benchmarks, demos and tests that run real processes."""
