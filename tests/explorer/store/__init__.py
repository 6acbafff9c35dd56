"""Search every schedule of a few `StoreMachine`s and their record, within stated bounds.

`process` runs one real machine, `cluster` lists what can happen next and states the invariants, and
`search` visits each reachable state once. The store, the network and gossip are models.
"""
