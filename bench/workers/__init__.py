"""What worker processes cost, and whether a worker, thread or task acts beside its successor."""
