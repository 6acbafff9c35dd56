"""Create the tables, and run three members and the web site until Ctrl-C. See docs/django.md.

Usage: python run.py [WEB_PORT [FLAGS OF `tenure dev`]]
"""

import contextlib
import os
import signal
import subprocess
import sys
from pathlib import Path


def main(port="8000", *flags):
    os.chdir(Path(__file__).parent)
    subprocess.run([sys.executable, "manage.py", "migrate", "--verbosity=0"], check=True)
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    commands = (["manage.py", "runserver", port], ["-m", "node", "dev", "proj.member", *flags])
    # In their own sessions, the children get only the one signal that is sent below.
    web, members = (
        subprocess.Popen([sys.executable, *command], start_new_session=True) for command in commands
    )
    with contextlib.suppress(KeyboardInterrupt):
        os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOWAIT)  # until either exits
    failure = web.poll() or members.poll()
    web.terminate()
    members.terminate()
    web.wait()
    members.wait()
    return failure


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
