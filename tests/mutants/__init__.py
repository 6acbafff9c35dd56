"""`make mutants`: plant small bugs one at a time, and report those that the tests miss."""
