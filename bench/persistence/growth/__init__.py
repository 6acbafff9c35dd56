"""The cost of routine work on a journal with many passivated entities. Start at `command.py`."""
