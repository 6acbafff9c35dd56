#!/usr/bin/env bash
# Fill the current folder with the engine, a root file system, Python, PostgreSQL and wheels: prepare.sh REQUIREMENT...
#
# Packages come from conda-forge and the sources that apt and pip are configured with. A part leaves
# `partial` only when it is complete, and later runs keep it. Delete the folder to get newer packages.
set -euo pipefail
[ $$ = 1 ] || { echo 'prepare.sh needs its own namespaces: run `make test-containers`' >&2; exit 2; }
umask 022

version=3.15
partial=$PWD/partial
rm -rf "$partial"
mkdir -p "$partial"/{lists,archives}/partial

apt() {
  apt-get -qq -o Dir::State::Lists="$partial/lists" -o Dir::Cache="$partial" -o APT::Sandbox::User=root "$@"
}

# The packages are unpacked and not installed, so none starts a daemon on this machine.
unpack_engine() {
  apt install --download-only --reinstall --no-install-recommends \
    docker.io containerd runc containernetworking-plugins iproute2 iptables tini mmdebstrap
  local root=$partial/engine
  mkdir -p "$root"/usr/{bin,sbin,lib}
  ln -s usr/{bin,sbin,lib} "$root"
  for package in "$partial"/archives/*.deb; do
    dpkg-deb --fsys-tarfile "$package" | tar -x --keep-directory-symlink -C "$root"
  done
  for name in {iptables,ip6tables}{,-save,-restore}; do
    ln -s xtables-nft-multi "$root/usr/sbin/$name"
  done
  mv "$root" engine
}

# The Dockerfile installs tini, so its package is kept.
bootstrap_root() {
  local source
  source=$(apt indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
  TMPDIR=$partial PATH=$PWD/engine/usr/bin:$PATH mmdebstrap --quiet --mode=root --variant=apt \
    --include=passwd,netbase,tzdata --dpkgopt=force-unsafe-io \
    --dpkgopt=path-exclude={'/usr/share/doc/*','/usr/share/locale/*'} \
    --customize-hook='cd "$1/opt" && APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get -qq download tini' \
    trixie "$partial/root.tar" "deb ${source:?apt has no Debian source} trixie main"
  mv "$partial/root.tar" root.tar
}

# Debian 13 has only Python 3.13 and PostgreSQL 17. Like the official image's Python, these run from
# /usr/local. The arguments are a package and its version.
pack() {
  micromamba create --quiet --yes --prefix "$partial/$1" --relocate-prefix /usr/local \
    --override-channels -c conda-forge "$1=$2"
  tar -cf "$partial/$1.tar" -C "$partial/$1" .
  mv "$partial/$1.tar" "$1$2.tar"
}

download_wheels() {
  "$PYTHON" -m pip download --quiet --disable-pip-version-check --dest "$partial/wheels" \
    --python-version "$version" --only-binary :all: --constraint "$CONSTRAINTS" "$@"
  echo "$wanted" >"$partial/wheels/requirements"
  rm -rf wheels
  mv "$partial/wheels" wheels
}

if [ ! -e engine ] || [ ! -e root.tar ]; then
  echo "prepare.sh: filling $PWD, which takes a few minutes"
  apt update
fi
[ -e engine ] || unpack_engine
[ -e root.tar ] || bootstrap_root
[ -e "python$version.tar" ] || pack python "$version"
[ -e postgresql18.tar ] || pack postgresql 18
wanted="$version $* $(cksum <"$CONSTRAINTS")"
grep -qsxF "$wanted" wheels/requirements || download_wheels "$@"
