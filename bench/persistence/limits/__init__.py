"""The benchmark of limits across the cluster."""
