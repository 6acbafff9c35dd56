"""Random programs on entities, compared with a plain Python model."""
