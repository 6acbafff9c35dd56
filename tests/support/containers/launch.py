"""Become a container's first process: build its root, drop privileges and run its command.

`Sandbox.start` runs this script in new PID, mount and UTS namespaces, with a JSON argument.
"""

import ctypes
import json
import os
import signal
import socket
import sys

MS_RDONLY, MS_REMOUNT, MS_BIND, MS_REC = 1, 32, 4096, 16384
PR_SET_PDEATHSIG, PR_SET_NO_NEW_PRIVS = 1, 38
BASE_IMAGE = ("/bin", "/etc", "/lib", "/lib64", "/sbin", "/usr")

libc = ctypes.CDLL(None, use_errno=True)


def mount(source, target, kind="", flags=0, options=""):
    source, target, kind, options = map(os.fsencode, (source, target, kind, options))
    if libc.mount(source, target, kind, ctypes.c_ulong(flags), options) != 0:
        raise OSError(ctypes.get_errno(), f"cannot mount {source} on {target}")


def bind(source, target, *, read_only=True):
    if os.path.isdir(source):
        os.makedirs(target, exist_ok=True)
    elif not os.path.exists(target):
        os.makedirs(os.path.dirname(target), exist_ok=True)
        os.close(os.open(target, os.O_CREAT))
    mount(source, target, flags=MS_BIND | MS_REC)
    if read_only:
        mount("", target, flags=MS_REMOUNT | MS_BIND | MS_RDONLY)


def build_root(root, mounts):
    mount("tmpfs", root, "tmpfs", options="mode=755")
    for path in filter(os.path.exists, BASE_IMAGE):
        if path == "/etc":  # a folder of its own, so that it can receive mount points
            for name in ("group", "ld.so.cache", "nsswitch.conf", "passwd"):
                bind(f"/etc/{name}", f"{root}/etc/{name}")
        else:
            bind(path, root + path)
    for device in ("/dev/null", "/dev/urandom"):
        bind(device, root + device, read_only=False)
    os.mkdir(f"{root}/proc")
    mount("proc", f"{root}/proc", "proc")
    for target, (source, read_only) in sorted(mounts.items()):
        bind(source, root + target, read_only=read_only)
    mount("", root, flags=MS_REMOUNT | MS_BIND | MS_RDONLY)


def main(spec):
    os.umask(0o022)
    socket.sethostname(spec["hostname"])
    build_root(spec["root"], spec["mounts"])
    os.chroot(spec["root"])
    os.chdir(spec["workdir"])
    uid, gid, *groups = spec["user"]
    os.setgroups(groups)
    os.setgid(gid)
    os.setuid(uid)
    libc.prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)
    libc.prctl(PR_SET_PDEATHSIG, signal.SIGKILL, 0, 0, 0)  # setuid cleared it
    os.execvpe(spec["command"][0], spec["command"], spec["environment"])


if __name__ == "__main__":
    main(json.loads(sys.argv[1]))
