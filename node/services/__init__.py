"""What an application can use beside its own entities and singletons.

Each folder is one feature, and is built on the layers below: `feeds/`, `projections/`, `limits/`,
`workers/`, and `cluster/` for `system.cluster`. Start at the one that you need.
"""
