"""The crash guard: act for a member whose process has certainly exited.

A *guard* releases that member's leases and reports its exit, so that no peer waits for a timeout.
It is the member's supervisor, or a process that shares the member's guard directory.

Invariant: a guard acts only on the kernel's proof of the exit. Any doubt leaves the timeouts.

Start at `exits.py`, which acts through `releases.py` and `reporting.py`. A supervisor learns what
to do from `pipe.py`. The other guards (`directory.py`) read it from a `guard_file.py`, whose lock
is the `proof.py`, and report by `rule.py`. `member.py` is a member's part in such a directory,
and `location.py` finds it. `last_views.py` decides whether the whole cluster has stopped.
"""
