# shellcheck shell=bash
# Functions for the servers' scripts. DATA is the server's folder. PROGRAMS is the folder of the pinned programs, or empty for the distribution's.
# If started by root, the server runs under another account, which then owns the folder.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
PROGRAMS=${PROGRAMS:-}

fail() {
  echo "$*" >&2
  exit 1
}

# need PROGRAM PACKAGE
need() { [[ -e $1 ]] || fail "$1 is missing (package $2). Run: ${SETUP:-scripts/setup}"; }

mkdir -p "$DATA"
DATA=$(readlink -f "$DATA")
cd "$DATA"
# Every process of the server inherits the lock, so the folder stays locked until the last process of a killed run has ended.
exec 9> "$DATA/lock"
flock --wait 40 9 || fail "Another server uses $DATA. Stop that platform, or start this one with --ephemeral."

as=(env)
# run_as ACCOUNT [PATH ...]: sets the prefix "as" for commands. They can reach DATA, PROGRAMS and each PATH. Without that account, it is "daemon".
run_as() {
  ((EUID == 0)) || return 0
  account=$1
  id "$account" > /dev/null 2>&1 || account=daemon # not "nobody", which ffmpeg has while it reads uploads
  [[ $(stat -c %U "$DATA" "$DATA/lock" | uniq) == "$account" ]] || chown -R "$account:" "$DATA"
  # Below a folder of mode 700, the account needs a capability to pass. Docker grants only the second one. access() ignores both without the secure bit.
  local capability
  for capability in "" dac_read_search dac_override; do
    as=(setpriv "--reuid=$account" "--regid=$(id -g "$account")" --init-groups --no-new-privs)
    [[ -z $capability ]] || as+=("--inh-caps=+$capability" "--ambient-caps=+$capability" --securebits=+no_setuid_fixup)
    ! "${as[@]}" ls "$DATA" ${PROGRAMS:+"$PROGRAMS/bin"} "${@:2}" > /dev/null 2>&1 || return 0
  done
  fail "The account $account cannot reach $DATA or the server's program: a folder above is closed to others. Start as a user other than root."
}

# own FILE ...: gives files to the server's account.
own() { ((EUID != 0)) || chown "$account:" "$@"; }

# supervise SIGNAL: waits for the last background process and returns its status. If this script is stopped, sends it the signal that ends it quickly.
supervise() {
  local signal=$1 server=$! status=0
  trap 'kill "-$signal" "$server" 2> /dev/null || :' TERM INT
  while wait "$server" && status=0 || status=$?; kill -0 "$server" 2> /dev/null; do :; done
  return "$status"
}

# fill TEMPLATE: replaces ${VARIABLES} as the images' entry points do; nginx's own variables stay. The path is relative to the AppHost's folder.
fill() {
  local LC_ALL=C text name
  text=$(cd "$here/.." && cat "$1")
  while read -r name; do
    [[ ! -v $name ]] || text=${text//"\${$name}"/"${!name}"}
  done < <(grep -o '[$]{[A-Z][A-Z0-9_]*}' <<< "$text" | tr -d '{$}' | sort -u)
  printf '%s\n' "$text"
}

# free_port FIRST COUNT: prints a port of this range that no socket uses.
free_port() {
  local port
  for _ in {1..100}; do
    port=$(($1 + RANDOM % $2))
    grep -qs ":$(printf %04X "$port") " /proc/net/tcp /proc/net/tcp6 || { echo "$port" && return; }
  done
  fail "No free port was found from $1 to $(($1 + $2 - 1))."
}
