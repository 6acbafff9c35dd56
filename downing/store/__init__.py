"""The strategy `store`: one record in the lease store names the members that may act.

The *membership record* changes only by compare-and-swap. No singleton or entity runs twice:

1. A member acts only for `contact_s` after the start of a read, its own or a peer's, that lists it
   and does not mark it.
2. A member is *evicted* only after its mark has stood for longer than that, and never returns.
3. A member is written off only once it is evicted or has provably stopped.
4. A member is added only after every listed member has replied to it, and hosts nothing before.
5. So any two members that can act know each other, and a hand-over waits for the other's consent.

Start at `registration`, which keeps these rules. `pings` finds silent members and `marking` chooses
those to mark; a wrong choice costs only availability. `stalls` ends a member that never gets to
act. `machine` connects them, and `node.control.leases.membership_record` performs their requests.
"""
