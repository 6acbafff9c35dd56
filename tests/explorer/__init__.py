"""Search all small membership histories for two sides that run at once.

`histories` enumerates what each side of a partition can know, `faults` what happens next, and
`cluster` plays one such schedule on the real downing machines and the leader's real steps. `search`
combines them, and `rules` loads the code under test. Gossip is a model here, so confirm a finding
in `World`. `python -m tests.explorer --help` runs a search with other bounds.
"""
