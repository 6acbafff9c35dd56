name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 0"

permissions:
  contents: read

concurrency:
  # A push must not wait for the weekly run.
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: [lint, basic, core, processes]
    steps:
      - uses: actions/checkout@v7
        with:
          # The compatibility tests extract the releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # The script installs servers as root. It takes etcd and Kubernetes from the runner's conda.
      - name: Run .ci/run
        run: sudo --set-home env "PATH=$PATH:$CONDA/bin" .ci/run ${{ matrix.part }}

  python:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        # The oldest and the newest supported version.
        version: ["3.15.0", "3.15"]
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      # These are the interpreters of `make test-pythons`, but the dependencies stay pinned.
      - name: Run make test
        run: |
          python=$(PATH="$PATH:$CONDA/bin" tests/support/install.sh python${{ matrix.version }})
          make test PYTHON="$python"

  weekly:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Install the servers and programs
        run: >-
          sudo --set-home env "PATH=$PATH:$CONDA/bin" PYTHON=python3 tests/support/install.sh
          postgresql pgbouncer pgpool etcd kube-apiserver helm docker-compose iproute2 tini
          systemd-analyze redis-server chromium nginx promtool node openapi-typescript uwsgi agents
      - name: Run make test-all
        run: sudo --set-home env "PATH=$PATH:$CONDA/bin" make test-all --keep-going REQUIRE_ALL=1
