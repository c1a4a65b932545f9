# shellcheck shell=bash
# Part of scripts/setup: installs packages of Debian or Ubuntu, at the versions that the distribution has.
wanted=() missing=()

# want PACKAGE [PROOF]: the package is missing unless PROOF exists, which is a program on PATH or a pattern of files. Default: the package's name.
want() {
  local proof=${2:-$1}
  wanted+=("$1")
  if [[ $proof == /* ]]; then compgen -G "$proof"; else PATH=$PATH:/usr/sbin type -P "$proof"; fi > /dev/null || missing+=("$1")
}

want_stores() {
  want postgresql '/usr/lib/postgresql/*/bin/postgres'
  want rabbitmq-server /usr/lib/rabbitmq/bin/rabbitmq-server
  want radosgw
  want ceph-mon
  want ceph-osd
  want ceph-common ceph
}

# apt_install PROGRESS ALTERNATIVE ARGUMENT...
apt_install() {
  local as_root=()
  type -P apt-get > /dev/null || fail "This system has no apt-get, and needs: ${*:3}. ${2:-Install them.}"
  if ((EUID != 0)); then
    as_root=(sudo -n)
    sudo -n true 2> /dev/null || fail "${2:+$2 }To get the distribution's packages, run:"$'\n'"  sudo scripts/programs/apt-install ${*:3}"
  fi
  logged "$1" "${as_root[@]}" scripts/programs/apt-install "${@:3}" || fail "${2:-Try again.}"
}
