"""Chat rooms with history and presence. Run the members and the web workers, and open port 8000:

tenure --processes 3 --app chat.rooms    # in the directory that contains chat/
TENURE_SEEDS=127.0.0.1:25520 uvicorn chat.web:app --workers 3

The web workers need `fastapi`, `uvicorn` and `websockets`. There is no login: a name is just text.
Choose it and a room on the page, or open `/?room=kitchen&user=alice`.
"""
