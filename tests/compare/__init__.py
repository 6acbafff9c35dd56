"""Run the same programs on two versions of tenure, and report what a user would notice.

Start with `programs/`. `observe.py` runs one program through one event, `sides.py` does so on a
release or the checkout, `differences.py` compares the results, and `intended.toml` explains them.
"""
