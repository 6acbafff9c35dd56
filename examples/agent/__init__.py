"""A conversation with a language model, whose answer survives a reload, a crash and an update.

    tenure --processes 3 --app agent.sessions    # in the directory that contains agent/
    TENURE_SEEDS=127.0.0.1:25520 uvicorn agent.web:app --timeout-graceful-shutdown 2

Then open port 8000. The web server needs `fastapi` and `uvicorn`. See `models` for a real model.
Without the timeout, uvicorn does not stop while a page has its event stream open.
A question of more than 500 characters waits up to a day for its approval.
"""
