"""Cluster singletons: elect a host and confirm that no other instance runs.

Each member runs one `SingletonMachine` per type. A member is *eligible* if it is up, has started
the type and has the required role. Views may differ, so two members can each be elected. An elected
member therefore asks the others whether an instance runs, in an exchange called the *hand-over*.

Invariant: a member begins to host only when every member that might run an instance has replied
that it runs none, or has provably stopped. With a lease, it must hold that too. The exception is a
silent member that no downing strategy will decide on, as at level none. The wait for it ends after
`hand_over_timeout_s`, and without a lease the new host then publishes `UniquenessNotProven`.

One failover
------------

A, B and C have joined in this order, and use a downing strategy. A hosts, and then loses power.

1. Gossip reports A as unreachable. On B and C, `_publish_changes` emits `RouteSingleton` without a
   host, so the proxies buffer their messages. No instance starts, because A may still be running.
2. `downing` marks A down, which proves that A no longer acts. `AskSet.view_changed` drops it from
   the members to ask, and `Candidates.elected` chooses the oldest eligible member, B.
3. B goes from `STANDBY` to `ASKING`, and `HandOverRound.begin` sends `HandOverAsk` to C. There,
   `_answer_ask` replies `NONE`, which also promises that C will ask B before it starts an instance.
4. `HandOverRound.is_covered` now holds. If the type has a lease, `LeaseTracker.want` requests it,
   and B stays in `ACQUIRING` until A's has expired and its own is granted.
5. In `_begin_hosting`, B emits `StartInstance` and sends the notice `HOLDS`. It is `RUNNING` once
   `InstanceStarted` arrives, and the new instance gets the buffered messages.

If A leaves gracefully instead, B asks A too. A replies `STOPPING` while it stops its instance and
releases its lease, and then `NONE`.

The files
---------

Start with the transition table in `state.py`. To check the invariant, read `hand_over.py`,
`peers_to_ask` in `election.py`, and `_answer_ask` and `_due_trigger` in `machine.py`. Then read the
rest of that machine, and its parts:

- `election.py`, `candidates.py` and `preference.py` choose the host.
- `lease_tracker.py` follows the lease, and `instance.py` the local actor.
- `events.py`, `messages.py` and `effects.py` list the inputs and outputs.

The package is pure: `node.placement.singletons` runs the actors and proxies.
`docs/internals/placement.md` has the rare cases, such as members that differ in their
configuration.
"""
