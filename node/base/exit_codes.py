"""The exit codes of `tenure`. `gossip` assigns 3 and 10 to 12 to a member's end."""

OK = 0
FAILED = 1  # a command's request failed, or a simulation found a violation
USAGE = 2
REFUSED_AT_JOIN = 3
ADDRESS_IN_USE = 5
APPLICATION_FAILED = 6
DOWNED_BY_STRATEGY = 10
DOWNED_BY_OPERATOR = 11
REMOVED = 12
SELF_FENCED = 13  # a singleton or entity did not stop in time for its successor
DAMAGED = 65
NOT_FOUND = 66
NOT_REACHABLE = 69
BUG = 70  # also a singleton or shard that did not stop
INTERRUPTED = 130
OUTPUT_CLOSED = 141  # as if SIGPIPE had ended the process
