"""Cluster sharding: one actor per entity id, spread over the members.

An id always maps to the same shard (`shard_of`), and a shard lives on one member, its *home*. Each
member has a *region* per type, which hosts shards and routes messages. The type's *coordinator* is
a singleton that assigns the homes. It stores nothing: its successor asks the regions.

Invariant: a shard gets a new home only when the old one has reported that the shard's entities have
terminated, or provably runs nothing. The exception is a silent member that no downing strategy will
decide on, as at level none. The wait for it ends after `hand_over_timeout_s`, and the coordinator
then publishes `ShardsNotProven`.

One failover
------------

A, B and C host shards, and use a downing strategy. A also runs the coordinator, and loses power.

1. Gossip reports A as unreachable. `RegionMachine._on_view` on B and C withdraws the routes to A,
   so messages for its shards are buffered. All other allocated shards keep working throughout.
2. `downing` marks A down, and `singleton` elects B, whose `CoordinatorMachine` gets `Lead`.
3. `_begin_term` chooses a *term*, which orders B's commands after A's, and sends `AskReport` to
   every member. A region that has accepted a later term replies `TermRefused`, and B tries again
   above that one.
4. Each region reports the shards that it hosts, and refuses any delayed command of A from then on.
   `ShardMap.claim` rebuilds the map. If two members report one shard, the later allocation wins,
   and the other instance must stop before the home is announced.
5. `_check_complete` waits until *every* member has reported, or is gone and provably runs nothing,
   as A is. Only then does a shard that no member has reported count as free.
6. The regions have sent `WantHomes` for their buffered messages. `_allocate_wanted` chooses a home
   for each such shard, which gets `HostShards`, opens the shard and replies `ShardsStarted`.
7. The coordinator announces the homes with `HomesAre`, and the regions send their buffers there.

If a member without the coordinator fails, the term goes on: `_lose` frees that member's shards, and
they are allocated again.

The files
---------

Start with the protocol in `messages.py`. To check the invariant, read `region.py`, `shard_map.py`
and `coordinator.py`. The rest decides where and when shards move, or keeps the books:

- `allocation.py` chooses homes, and `newcomers.py` keeps shards away from a crash loop.
- `waves.py` paces the moves of a leave, and `planned_moves.py` lets jobs drain before a move.
- `shard_index.py` and `outbox.py` hold the coordinator's lookups and unsent commands.

Both machines are pure. `node.control.core` owns them, and `node.placement.entities.region` runs the
entities and buffers. `docs/internals/placement.md` has the steps of a planned move, and the rare
cases.
"""
