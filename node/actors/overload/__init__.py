"""Admission control: a host admits the calls that it can finish soon, and callers keep the rest."""
