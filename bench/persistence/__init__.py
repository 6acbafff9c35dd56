"""The benchmarks of persistent actors, and their check under faults."""
