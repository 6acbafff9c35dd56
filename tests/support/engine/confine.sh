#!/usr/bin/env bash
# Set up new namespaces for a container engine, and run a command in them: confine.sh ENGINE COMMAND...
#
# The network has no way out. The root file system and the machine-wide kernel settings are read-only,
# and the daemons write to memory. The exit code is 77 if the machine refuses a step.
set -Eeuo pipefail
[ $$ = 1 ] || { echo 'confine.sh needs its own namespaces: run `make test-containers`' >&2; exit 2; }
trap 'echo "confine.sh: failed: $BASH_COMMAND" >&2; exit 77' ERR
engine=$1
shift
umask 022

# A new /run also hides the sockets of any engine that the machine runs.
mount --no-mtab -t tmpfs -o mode=755 tmpfs /run
mkdir -p /run/confined/{home,tmp,sysctl}
for folder in /etc /var/lib /var/log; do
  layer=/run/confined/layers$folder
  mkdir -p "$layer"/{upper,work}
  mount -t overlay -o "lowerdir=$folder,upperdir=$layer/upper,workdir=$layer/work" overlay $folder
done
mount -t overlay -o "lowerdir=$engine/usr:/usr" overlay /usr
mount --rbind /tmp /tmp # the tests' port counter stays writable
mount -o remount,bind,ro /
PATH=/usr/sbin:/usr/bin:$PATH

# In a cgroup namespace, the root of each mounted hierarchy is this run's own group.
umount --lazy /sys
mount -t sysfs -o ro sysfs /sys
mount -t tmpfs tmpfs /sys/fs/cgroup
for hierarchy in $(cut -d: -f2 /proc/self/cgroup); do
  mkdir "/sys/fs/cgroup/${hierarchy#name=}"
  mount -t cgroup -o "${hierarchy/name=/none,name=}" cgroup "/sys/fs/cgroup/${hierarchy#name=}"
done

mount --bind /proc/sys /proc/sys
mount --bind /proc/sys/net /proc/sys/net # these settings belong to the network namespace
mount -o remount,bind,ro /proc/sys
# The kubelet starts only if it reads these machine-wide values, so it gets them from private files.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  name=${setting%=*}
  echo "${setting#*=}" >"/run/confined/sysctl/${name##*/}"
  mount --bind "/run/confined/sysctl/${name##*/}" "/proc/sys/$name"
done
mount --make-rshared /run # for the volumes of pods

hostname node
rm -f /etc/hosts /etc/resolv.conf /etc/docker/daemon.json
echo '127.0.0.1 localhost node' >/etc/hosts
echo 'nameserver 10.231.8.1' >/etc/resolv.conf
ip link set lo up
ip link add node0 up type veth peer name node1
ip link set node1 up
ip address add 10.231.8.1/24 dev node0
ip route add 10.0.0.0/24 dev node0 # Services
echo 1 >/proc/sys/net/ipv4/ip_forward
echo 1 >/proc/sys/net/bridge/bridge-nf-call-iptables
iptables --table nat --list >/dev/null

# Without these capabilities, no process can raise a limit or its priority, or load a module.
# Without the caller's variables, no client can be directed to another engine or cluster.
exec setpriv --bounding-set=-sys_resource,-sys_nice,-sys_module,-sys_time \
  env --ignore-environment PATH="$PATH" XDG_CACHE_HOME="${XDG_CACHE_HOME:-$HOME/.cache}" \
  HOME=/run/confined/home TMPDIR=/run/confined/tmp tini -- "$@"
