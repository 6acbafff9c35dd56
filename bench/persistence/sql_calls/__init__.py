"""`send_in` and `run.transaction`, beside DBOS and Procrastinate. Start at `command.py`.

`sides.py` starts one worker of a tool, and writes to its queue. `calls.py` and `steps.py` measure.
Each `*_app.py` runs in that tool's process.
"""
