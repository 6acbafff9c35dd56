#!/bin/sh
# Put a base backup in place of a stopped PostgreSQL server's data, for a point-in-time recovery
# from /backup/wal. This is step 2 of docs/journal-stores.md#restoring. Run it as `postgres`, with:
#
#   PGDATA      The server's data directory. The old one is kept as PGDATA.replaced-TIME.
#   RECOVER_TO  A time such as '2026-03-01 03:00:00+00', or '' for all that the archive has.
#   BASE        The directory of a base backup that ended before that time.
#
# A failed attempt changes nothing, and you can delete its `.partial` directory.
set -eu
data=$(realpath -m "$PGDATA")
if kill -0 "$(head -n 1 "$data/postmaster.pid" 2>/dev/null)" 2>/dev/null; then
  echo 'stop PostgreSQL first'
  exit 1
fi
test -e "$BASE/backup_manifest" || { echo 'BASE is not a complete base backup'; exit 1; }
new=$(mktemp -d "$data.partial-XXXX")
cp -a "$BASE/." "$new"
cat > "$new/restore-wal.sh" <<'SCRIPT'
# Exit code 1 tells PostgreSQL that the archive ends here, and 255 stops it.
export LC_ALL=C
if test -e "/backup/wal/$1.gz"; then gunzip < "/backup/wal/$1.gz" > "$2" || exit 255; exit; fi
files=$(ls /backup/wal) || exit 255
own=$(printf %.8s "$1")  # a name starts with its timeline
timeline='[0-9A-F]{8}'
if test "$1" = "$own.history" ||
  grep -q '^recovery_target_timeline.*current' postgresql.auto.conf; then timeline=$own; fi
newest=$(echo "$files" | grep -E "^$timeline[0-9A-F]{16}[.]gz" | tail -n 1)
case $1 in
  00000001.history) exit 1;;  # the first timeline has none
  *.history) test -n "$newest" && test ! -e "pg_wal/$1" || exit 1;;
  # PostgreSQL reads beyond a target, and itself stops at a gap before it.
  *) test "$3" != target && test "${newest#????????}" \> "${1#????????}.gz" || exit 1;;
esac
echo "the archive lacks $1, but has $newest" >&2
exit 255
SCRIPT
cat >> "$new/postgresql.auto.conf" <<END
restore_command = 'sh restore-wal.sh %f %p ${RECOVER_TO:+target}'
recovery_target_time = '$RECOVER_TO'
recovery_target_action = 'promote'
END
touch "$new/recovery.signal"
test ! -e "$data" || mv -T "$data" "$data.replaced-$(date +%s.%N)"
mv -T "$new" "$data"
echo 'ready to recover'
