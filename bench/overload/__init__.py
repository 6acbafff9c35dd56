"""Twice the capacity, with rolling restarts."""
