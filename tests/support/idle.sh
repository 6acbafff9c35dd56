#!/usr/bin/env bash
# Run a command with only the CPU time that other processes leave.
#
# `nice` alone is not enough: Linux divides CPU time between sessions first (autogroups), so the
# command gets a session of its own, with the lowest priority.
set -eu

setsid bash -c '{ echo 19 >/proc/self/autogroup; } 2>/dev/null; exec nice -n 19 "$@"' idle "$@" &
leader=$!
trap 'kill -- "-$leader"' INT TERM
wait "$leader"
