# shellcheck shell=bash
# Part of scripts/cluster/cluster. A machine is a cgroup and a set of namespaces that an idle init process holds. The nodes lie inside
# the control plane's PID namespace, so everything ends with its init.

# The cluster's root must not be the host's: a kubelet sets kernel.panic and vm.overcommit_memory wherever it is allowed to.
first_id=1900000000
machine=(--net --mount --pid --uts --ipc --cgroup --fork --mount-proc catatonit -P)

pid_file() { if [[ $1 == control ]]; then echo "$CLUSTER/pid"; else echo "$CLUSTER/$1.pid"; fi; }
pid_of() { cat "$(pid_file "$1")"; }

# After a reboot, the id can be another process's.
running() { [[ -s $CLUSTER/pid ]] && grep -qsxF "$(pid_of control)" "$(head -n 1 "$CLUSTER/cgroups")/control/cgroup.procs"; }

create_cgroup() {
  mkdir "$1"
  [[ ! -e $1/cpuset.cpus ]] || cp "$1"/../cpuset.{cpus,mems} "$1"
  chown -R "$first_id:$first_id" "$1"
}

join_cgroups() {
  local group
  while read -r group; do echo 0 > "$group/$1/cgroup.procs"; done < "$CLUSTER/cgroups"
}

# on MACHINE COMMAND...
on() (
  join_cgroups "$1"
  exec env -i "PATH=$CLUSTER/bin:/usr/sbin:/usr/bin:/sbin:/bin" "HOME=$CLUSTER" "KUBECONFIG=$CLUSTER/kubeconfig" \
    nsenter --all -t "$(pid_of "$1")" env -C "$CLUSTER" "${@:2}"
)

# boot MACHINE COMMAND...: the command ends in the machine's init.
boot() {
  local group pid
  while read -r group; do create_cgroup "$group/$1"; done < "$CLUSTER/cgroups"
  (join_cgroups "$1" && exec env -iC / "PATH=$PATH" setsid --fork "${@:2}") < /dev/null &> "$CLUSTER/logs/$1.log"
  for _ in {1..300}; do
    while read -r pid; do
      ! grep -qsx catatonit "/proc/$pid/comm" || { echo "$pid" > "$(pid_file "$1")" && return; }
    done < "$(head -n 1 "$CLUSTER/cgroups")/$1/cgroup.procs"
    sleep 0.1
  done
  fail "$1 did not start: $(< "$CLUSTER/logs/$1.log")"
}

create_control() {
  local controllers path group
  while IFS=: read -r _ controllers path; do
    controllers=${controllers:-unified}
    group=/sys/fs/cgroup/${controllers#name=}${path%/}/videoplatform-$$
    [[ -d ${group%/*} ]] || continue
    echo "$group" >> "$CLUSTER/cgroups"
    create_cgroup "$group"
  done < /proc/self/cgroup
  boot control setpriv --reuid $first_id --regid $first_id --clear-groups unshare --user "${machine[@]}"
  echo "0 $first_id 65536" | tee "/proc/$(pid_of control)"/{uid,gid}_map > /dev/null
}

create_node() {
  boot "$1" nsenter --user --mount --pid -t "$(pid_of control)" unshare "${machine[@]}"
  run ip link add "$1" up master switch type veth peer name eth0 netns "$(pid_of "$1")"
}

destroy_machines() {
  local group deadline=$((SECONDS + 120))
  ! running || kill -KILL "$(pid_of control)"
  while read -r group; do
    until [[ ! -d $group ]] || find "$group" -type d -delete 2> /dev/null; do
      ((SECONDS < deadline)) || fail "$group still has processes after two minutes."
      sleep 0.5
    done
  done < "$CLUSTER/cgroups"
}
