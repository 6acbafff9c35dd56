"""`python -m node`: run a member, or send a command to one."""

import sys

from node.cli import main

if __name__ == "__main__":
    sys.exit(main())
