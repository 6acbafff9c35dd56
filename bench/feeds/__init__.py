"""`python -m bench feeds`: the correctness of feeds under faults."""
