"""The local actor runtime: references, mailboxes, scheduling and supervision."""
