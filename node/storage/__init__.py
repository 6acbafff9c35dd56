"""What one actor keeps in the journal, and the commits that put it there. No handler runs here.

Start at `commits/`. A commit stores the actor's `state/` and `maps/`, its `receipts/` and its
`work/`, in the forms of `formats/`. `due/` finds the work whose time has come, and `sql/` has
tenure's tables in the application's own database. `node.journal` has the databases.
"""
