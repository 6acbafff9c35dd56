"""Suspend and cancel the coroutines of an actor that has no authority to run."""
