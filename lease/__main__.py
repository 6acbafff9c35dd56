"""`python -m lease`: inspect, hold or release a lease."""

import sys

from lease.cli import main

if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
