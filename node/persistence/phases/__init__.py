"""The parts of a `PersistentExecutor`: the start of an instance, admission, and running."""
