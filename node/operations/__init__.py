"""A member's answers to operators, for the HTTP API.

`reports/` has what members record about themselves, `inspection/` describes actors, `states/`
repairs and migrates states, and `work/` lists and retries stored work. Start at `reporter.py`,
through which members exchange all of these.
`responder.py` passes each inquiry to the folder that answers it.
"""
