"""Patterns around jobs, each in one file to copy. docs/jobs.md lists them."""
