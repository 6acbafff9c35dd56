"""The cost of routine work on a journal with many dormant entities. Start at `command.py`."""
