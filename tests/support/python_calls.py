"""Count calls, which unlike times do not depend on the machine or its load."""

import collections
import sys


def python_calls(function, *arguments):
    """Count the calls of Python functions by name, once the caches are warm."""
    function(*arguments)
    calls, previous = collections.Counter(), sys.getprofile()
    sys.setprofile(
        lambda frame, event, _: calls.update([frame.f_code.co_name] if event == "call" else [])
    )
    try:
        function(*arguments)
    finally:
        sys.setprofile(previous)
    return calls
