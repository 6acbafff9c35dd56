"""A member imports all that it runs before it joins."""

import ast
import contextlib
import http.client
import json
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest

import lease
import node
from bench.harness.ports import free_ports
from bench.harness.processes import ROOT, Member
from node.management.routes import ROUTES
from tests.conftest import loop_name
from tests.support.servers.postgresql import PASSWORD, Postgresql
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.core, pytest.mark.slow]

OURS = ("node", "gossip", "downing", "lease", "sharding", "singleton")
QUERIES = {
    "/entities": "?type=order",
    "/entities/find": "?id=a0",
    "/entities/inspect": "?name=order/a0",
    "/state": "?name=order/a0",
    "/state/history": "?name=order/a0",
    "/work/ended": "?type=order",
}
TOKEN = "t" * 32
# Each is imported when a setting, a URL or a call of the application names it.
CHOSEN = re.compile(
    r"tomllib|pydantic|.*\.(etcd|kubernetes)$"
    r"|node\.(client\.(api|blocking)|management\.(embedding|registry|tracing))"
)
LOADING = """
import asyncio, json, sys, node

async def main():
    settings = node.Settings(port=0, found=True, http=sys.argv[1] or None)
    async with node.embed(settings) if settings.http else node.ActorSystem(settings):
        loaded = {name: getattr(each, "__file__", "") for name, each in sys.modules.items()}
        print(json.dumps(loaded))

asyncio.run(main())
"""


def deferred_imports(path):
    text = Path(path).read_text()
    if not ("\nlazy " in text or re.search(r"\n +(from \S+ )?import ", text.partition("def ")[2])):
        return  # parsing every file takes seconds
    for part in ast.walk(ast.parse(text)):
        if isinstance(part, ast.FunctionDef | ast.AsyncFunctionDef) or getattr(part, "is_lazy", 0):
            for each in ast.walk(part):
                if isinstance(each, ast.Import):
                    yield from (alias.name for alias in each.names)
                elif isinstance(each, ast.ImportFrom):
                    yield each.module
                    names = (f"{each.module}.{alias.name}" for alias in each.names)
                    yield from (n for n in names if (ROOT / f"{n.replace('.', '/')}.py").exists())


def exported_modules(package):
    body = ast.parse(Path(package.__file__).read_text()).body
    return [each.module for each in body if isinstance(each, ast.ImportFrom)]


@pytest.mark.parametrize("has_http", [False, True])
def test_a_member_has_loaded_what_its_functions_import_and_the_public_names(has_http):
    address = f"127.0.0.1:{free_ports(1)[0]}" if has_http else ""
    command = [sys.executable, "-c", LOADING, address]
    loaded = json.loads(subprocess.check_output(command, cwd=ROOT, timeout=2 * PATIENCE_S))
    files = [path for name, path in loaded.items() if path and name.partition(".")[0] in OURS]
    wanted = {name for path in files for name in deferred_imports(path)}
    wanted |= {*exported_modules(node), *exported_modules(lease)}

    missing = sorted(name for name in wanted - loaded.keys() if not CHOSEN.match(name))
    assert not missing, "import these in node/system/member_code.py or node/management/server.py"
    assert ("aiohttp" in loaded) is has_http
    assert not loaded.keys() & {"asyncpg", "node.cli", "node.testkit"}


def start(members, name, stores, *, is_embedded=False):
    port, http_port = free_ports(2)
    directory = members.directory
    variables = {
        "MEMBER": name,
        "DIRECTORY": str(directory),
        "PYTHONPATH": f"{directory}/release:{ROOT}/tests/processes",
        "PYTHONSAFEPATH": "1",
        "TENURE_PORT": str(port),
        "TENURE_CLUSTER_NAME": "early",
        "TENURE_STATE_DIR": f"{directory}/{name}",
        "TENURE_HISTORY": f"{directory}/{name}.history",
        "TENURE_SEED_STABLE_S": "0.2",
        **stores,
    }
    command = [sys.executable, "-m", "early_imports_app"]
    if not is_embedded:  # the other has no HTTP API, whose libraries would hide late imports
        command = [sys.executable, "-m", "node", "--app", "early_imports_app"]
        command += ["--loop", loop_name(), "--http", f"127.0.0.1:{http_port}"]
        command += ["--http-token-file", f"{directory}/token"]
    member = Member(name, command, directory, f"127.0.0.1:{port}", **variables)
    member.http = f"127.0.0.1:{http_port}"
    members.processes.append(member)
    return member


def status_of(member, path, body=None):
    headers = {"Authorization": f"Bearer {TOKEN}", "Content-Type": "application/json"}
    with contextlib.closing(http.client.HTTPConnection(member.http, timeout=PATIENCE_S)) as server:
        server.request("GET" if body is None else "POST", path, body and json.dumps(body), headers)
        return server.getresponse().status


def run_workload(members, **stores):
    members.poll_s = 0.05
    (members.directory / "token").write_text(TOKEN)
    (members.directory / "release").symlink_to(ROOT)
    a, b = start(members, "a", stores), start(members, "b", stores, is_embedded=True)
    c = start(members, "c", stores, is_embedded=True)
    members.wait_all_up([a, b, c])
    (members.directory / "release").unlink()

    for member in (a, b):
        member.signal(signal.SIGUSR1)
    members.wait("the work is done", lambda: all("worked\n" in each.log() for each in (a, b)))
    paths = [path + QUERIES.get(path, "") for path, (verb, _) in ROUTES.items() if verb == "GET"]
    assert {path: status_of(a, path) for path in paths} == dict.fromkeys(paths, 200)
    assert status_of(a, "/limits/pause", {"name": "mail"}) == 200
    assert status_of(a, "/migrate", {"type": "order"}) == 200
    assert status_of(a, "/unknown") == 404
    c.signal(signal.SIGKILL)
    members.wait("c is removed", lambda: all(each.seen("member_removed") for each in (a, b)))
    for member in (a, b):
        member.signal(signal.SIGTERM)
        assert members.wait_end(member) == 0, member.log()

    late = {each.name: re.findall(r"imported late: (\S+)", each.log()) for each in (a, b, c)}
    assert late == {"a": [], "b": [], "c": []}


def test_members_on_sqlite_import_nothing_after_their_setup(members, tmp_path):
    run_workload(
        members,
        TENURE_STORE=f"sqlite:{tmp_path}/store.db",
        TENURE_JOURNAL=f"sqlite:{tmp_path}/journal.db",
        REMEMBER=f"sqlite:{tmp_path}/entities.db",
    )


@pytest.mark.postgresql
def test_members_on_postgresql_import_nothing_after_their_setup(members, tmp_path):
    (tmp_path / "password").write_text(PASSWORD)
    with Postgresql(tcp=True) as server:
        url = f"postgresql://app@localhost:{server.port}/app?password_file={tmp_path}/password"
        run_workload(members, TENURE_STORE=url, REMEMBER=url)
