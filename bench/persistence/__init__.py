"""`python -m bench persistence`: the correctness of persistent actors under faults, and speed."""
