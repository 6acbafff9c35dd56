"""An application's first year: `test_year.py` runs `payouts_app.py`, and `books.py` audits it."""
