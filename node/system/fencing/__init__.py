"""Self-fencing: a member ends its process, or its instances, before they meet their successors.

Invariant: an actor's code blocks the event loop only within its member's contact and grace period.

Start at `fencer.py`, which has the thread. `blocks.py` is what that thread does in each check, and
the simulator runs it too. It renews contact with `renewer.py`, the only module that shares the
state machines with the loop. `alarm.py` covers the times in which the thread cannot run, and
`retreat.py` a member that is cut off. The decisions are in `downing.renewal`,
`downing.block_deadline` and `downing.retreat`.
"""
