"""Run singletons and entities where the state machines have placed them.

Start at `singletons/` or `entities/`. Both send through `routing/`, and `stand_ins/` replies while
a host is silent. The packages `singleton` and `sharding` make the decisions.
"""
