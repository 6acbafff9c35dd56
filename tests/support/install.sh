#!/usr/bin/env bash
# Find or install the programs that the optional tests need, and print their paths.
#
#   tests/support/install.sh [--find] NAME...
#   NAME: etcd, kube-apiserver (with kube-controller-manager), kubectl, helm, docker-compose, postgresql,
#         redis, pgbouncer, pgpool, iproute2, tini, systemd-analyze, chromium, nginx, promtool, node, uwsgi, actionlint,
#         openapi-typescript (with openapi-fetch and tsc), python3.15, python3.15.0,
#         redis-server (conda-forge's newer Redis, for the benchmarks),
#         postgresql14 and postgresql18 (as root in /opt/tenure, which the user postgres can read),
#         agents (ddtrace and OpenTelemetry, for the interpreter $PYTHON or else that of .venv)
#
# A program on PATH is preferred, but Node.js only from version 26. Debian packages need root.
# conda-forge packages need micromamba, mamba or conda, and go to ~/.cache/tenure/programs.
# With --find nothing is installed, and the exit code is 1 if a program is missing.
# The tests start and stop their own servers.
set -euo pipefail

programs=${XDG_CACHE_HOME:-$HOME/.cache}/tenure/programs
postgresqls=$programs
[ "$(id -u)" != 0 ] || postgresqls=/opt/tenure
here=$(dirname "$0")
node_major=26 # as in bench/harness/programs.py
agents_python=${PYTHON:-$here/../../.venv/bin/python}
known='etcd kube-apiserver helm docker-compose postgresql pgbouncer iproute2 tini systemd-analyze python3.15'
known+=' redis chromium nginx promtool node uwsgi openapi-typescript'
known+=' kubectl actionlint python3.15.0 pgpool agents redis-server postgresql14 postgresql18'

fail() {
  echo "install.sh: $*" >&2
  exit 1
}

# Each interpreter and each change of the pins gets its own folder.
agents_folder() {
  local abi
  abi=$("$agents_python" -c 'import sysconfig; print(sysconfig.get_config_var("SOABI"))') || return 1
  echo "$programs/agents/$abi-$(cksum <"$here/agents.txt" | cut -d' ' -f1)"
}

candidates() {
  case $1 in
    agents) agents_folder ;;
    etcd | kube-apiserver | helm | docker-compose | promtool | uwsgi | actionlint | redis-server) command -v "$1" || echo "$programs/$1/bin/$1" ;;
    kubectl) echo "$programs/$1/bin/$1" ;; # its version must match the server's
    openapi-typescript) echo "$programs/$1/bin/$1" ;;
    postgresql) compgen -G "/usr/lib/postgresql/*/bin/initdb" || command -v initdb ;;
    postgresql??) echo "$postgresqls/$1/bin/initdb" ;;
    pgbouncer) command -v pgbouncer || echo /usr/sbin/pgbouncer ;;
    pgpool) command -v pgpool || echo /usr/sbin/pgpool ;;
    redis) candidates redis-server ;;
    nginx) command -v nginx || echo /usr/sbin/nginx ;;
    iproute2) command -v ip ;;
    tini | systemd-analyze | chromium) command -v "$1" ;;
    node)
      command -v node || true
      echo "$programs/node/bin/node"
      ;;
    python3.*.*) echo "$programs/$1/bin/python" ;;
    python3.*)
      command -v "$1" || true
      compgen -G "${PYENV_ROOT:-$HOME/.pyenv}/versions/${1#python}.*/bin/$1" || true
      echo "$programs/$1/bin/$1"
      ;;
  esac
}

is_usable() {
  case $1 in
    # A pyenv shim is on PATH even when its version is not selected, and then fails to run.
    python3.*) "$2" -c 'import ensurepip' 2>/dev/null ;;
    node) [[ $("$2" --version) =~ ^v([0-9]+) ]] && ((BASH_REMATCH[1] >= node_major)) ;;
  esac
}

locate() {
  local path
  while read -r path; do
    if [ -x "$path" ] && is_usable "$1" "$path"; then
      echo "$path"
      return 0
    fi
  done <<<"$(candidates "$1")"
  return 1
}

can_use_apt() { [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; }
conda_client() { command -v micromamba || command -v mamba || command -v conda; }

from_debian() {
  can_use_apt || fail "$1 is missing: install it, or run this script as root on Debian or Ubuntu"
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$1" >/dev/null
}

from_conda_forge() {
  local client
  client=$(conda_client) || fail "$1 is missing: put it on PATH, or install micromamba and retry"
  mkdir -p "$programs"
  rm -rf "${programs:?}/$1" # left by an interrupted installation
  "$client" create --quiet --yes --prefix "$programs/$1" --override-channels -c conda-forge "$2"
}

# Debian 12 has promtool only in the server's package, whose installation would start a service.
unpack_promtool() {
  can_use_apt || fail "promtool is missing: install it, or run this script as root on Debian or Ubuntu"
  apt-get update -qq
  local folder=$programs/promtool
  rm -rf "$folder"
  mkdir -p "$folder"
  (cd "$folder" && { apt-get download -qq promtool 2>/dev/null || apt-get download -qq prometheus; })
  dpkg-deb --fsys-tarfile "$folder"/*.deb | tar -x -C "$folder" --strip-components 2 ./usr/bin/promtool
  rm "$folder"/*.deb
}

# The usual build of uWSGI links to libpython, which conda-forge's Python 3.15 lacks. pyuwsgi is the
# same server built as an extension module. It ignores --virtualenv, so the launcher applies that.
install_uwsgi() {
  local folder=$programs/uwsgi
  "${PYTHON:-python3}" -m venv --clear "$folder"
  "$folder/bin/pip" install --quiet 'pyuwsgi>=2.0.31,<3'
  cat >"$folder/bin/uwsgi" <<EOF
#!$folder/bin/python
import site, sys, pyuwsgi
if "--virtualenv" in sys.argv:
    site.addsitepackages(None, [sys.argv[sys.argv.index("--virtualenv") + 1]])
sys.exit(pyuwsgi.run())
EOF
}

# The agents stay outside the tests' environment, where pytest would load their plugins.
install_agents() {
  local folder
  folder=$(agents_folder) || fail "the agents need an interpreter: run 'make setup', or set PYTHON"
  rm -rf "$folder.partial"
  "$agents_python" -m pip install --quiet --target "$folder.partial" --requirement "$here/agents.txt"
  mv "$folder.partial" "$folder"
}

from_npm() {
  locate node >/dev/null || install node
  local PATH=$(dirname "$(locate node)"):$PATH
  command -v npm >/dev/null || fail "npm is missing: install it beside $(locate node)"
  local folder=$programs/$1
  mkdir -p "$folder"
  npm install --prefix "$folder" --ignore-scripts --no-audit --no-fund "${@:2}"
  ln -sfn node_modules/.bin "$folder/bin"
}

install() {
  echo "install.sh: installing $1"
  case $1 in
    etcd) if conda_client >/dev/null; then from_conda_forge etcd etcd; else from_debian etcd-server; fi ;;
    kube-apiserver) from_conda_forge kube-apiserver 'kubernetes-server=1.34' ;;
    kubectl) from_conda_forge kubectl 'kubernetes-client=1.34' ;;
    actionlint) from_conda_forge actionlint actionlint ;;
    redis-server) from_conda_forge redis-server redis-server ;;
    helm) from_conda_forge helm kubernetes-helm ;;
    docker-compose) from_conda_forge docker-compose docker-compose ;;
    systemd-analyze) from_debian systemd ;;
    uwsgi) install_uwsgi ;;
    agents) install_agents ;;
    pgpool) from_debian pgpool2 ;;
    redis) from_debian redis-server ;;
    nginx) from_debian nginx-light ;;
    node) from_conda_forge node "nodejs=$node_major" ;;
    # openapi-typescript 7 accepts no later TypeScript.
    openapi-typescript) from_npm "$1" openapi-typescript@7 openapi-fetch@0.17 typescript@5 ;;
    promtool) unpack_promtool ;;
    python3.*) from_conda_forge "$1" "python=${1#python}" ;;
    postgresql??) programs=$postgresqls from_conda_forge "$1" "postgresql=${1#postgresql}" ;;
    postgresql | pgbouncer | iproute2 | tini | chromium) from_debian "$1" ;;
  esac
}

find_only=false
if [ "${1:-}" = --find ]; then
  find_only=true
  shift
fi
for name in "$@"; do
  [[ " $known " == *" $name "* ]] || fail "unknown program '$name': expected one of $known"
  locate "$name" && continue
  $find_only && exit 1
  install "$name" >&2
  locate "$name" || fail "$name is still missing after its installation"
done
