"""The rate of steps beside the latest release. `command.py` lets two `member.py` take turns."""
