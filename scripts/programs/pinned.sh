# shellcheck shell=bash disable=SC2154
# Part of scripts/setup: installs the lists of this folder from conda-forge into the user's cache.
installer=$(type -P micromamba || type -P mamba || type -P conda || :)

# A changed list gets a new folder, so that a platform that is running keeps its programs.
prefix_of() { echo "$cache/$1-$(grep -v '^#' "scripts/programs/$1.txt" | sha256sum | cut -c 1-12)"; }

is_installed() { [[ -e $(prefix_of "$1")/.complete ]]; }

# install_pinned LIST: installs it if necessary, and links it as artifacts/programs/LIST.
install_pinned() {
  local prefix packages
  prefix=$(prefix_of "$1")
  mapfile -t packages < <(grep -v '^#' "scripts/programs/$1.txt")
  is_installed "$1" || (
    [[ -n $installer ]] || fail "Install micromamba (or mamba or conda) and put it on PATH: it is needed for ${packages[*]}."
    mkdir -p "$cache"
    exec 8> "$cache/lock"
    flock --wait 3600 8 || fail "Another installation has been using $cache for an hour. End it, and try again."
    ! is_installed "$1" || exit 0
    umask 022 # if root starts them, the servers run under another account
    export MAMBA_ROOT_PREFIX=$cache/mamba CONDA_PKGS_DIRS=$cache/packages CONDA_REGISTER_ENVS=false
    logged "Installing ${packages[*]%%=*} from conda-forge" create "$prefix" "${packages[@]}" ||
      fail "Try again, or use the packages of Debian or Ubuntu: export VIDEOPLATFORM_PROGRAMS=distribution"
    unregister "$prefix"
    sync --file-system "$prefix"
    touch "$prefix/.complete"
  )
  mkdir -p artifacts/programs
  [[ $(readlink "artifacts/programs/$1") == "$prefix" ]] || ln -sfn "$prefix" "artifacts/programs/$1"
}

# micromamba adds every folder to the user's list of environments, and has no option against it.
unregister() {
  local list=${HOME:-}/.conda/environments.txt others
  grep -qsxF "$1" "$list" || return 0
  if others=$(grep -vxF "$1" "$list"); then
    echo "$others" > "$list"
  else
    rm "$list"
    rmdir --ignore-fail-on-non-empty "${list%/*}"
  fi
}

# Packages contain their own path, so a folder cannot be built beside its place. What an interrupted installation left is deleted.
create() {
  for _ in 1 2; do # a registry can be slow
    rm -rf "$1"
    ! "$installer" create --yes --override-channels --channel conda-forge --prefix "$@" || return 0
  done
  return 1
}
