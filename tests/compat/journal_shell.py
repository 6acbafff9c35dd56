"""Evaluate each input line with the journal of the imported release, and print the result."""

import asyncio
import sys

from node.journal import conformance, store
from node.journal.urls import journal_from_url

if __name__ == "__main__":
    journal = journal_from_url(sys.argv[1])
    names = vars(store) | vars(conformance) | {"journal": journal}
    with asyncio.Runner() as runner:
        for line in sys.stdin:
            try:
                names["_"] = runner.run(eval(line, names))
            except Exception as error:  # noqa: BLE001 - the test judges it
                names["_"] = error
            sys.stdout.write(f"{names['_']!r}\n")
            sys.stdout.flush()
        runner.run(journal.close())
