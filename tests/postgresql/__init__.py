"""Tests of the PostgreSQL stores, which share one server per test process."""
