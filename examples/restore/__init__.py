"""Scripts for restoring a journal. docs/journal-stores.md has the steps."""
