# Functions for the scripts of this folder, in which they run.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")"

fail() {
  echo "$*" >&2
  exit 1
}

# value NAME [DEFAULT] [FILE]: from .env
value() {
  local found
  found=$(sed -n "s/^$1=//p" "${3:-.env}" 2> /dev/null | tail -n 1 |
    sed -E -e "s/^'([^']*)'[[:space:]]*(#.*)?\$/\1/" -e t -e 's/^"(.*)"[[:space:]]*(#.*)?$/\1/' -e t -e 's/[[:space:]]+(#.*)?$//') || true
  echo "${found:-${!1:-${2:-}}}"
}

# Only a release's archive has this file. It lacks settings.env, so that unpacking an upgrade keeps the operator's.
if [[ -e release.env ]]; then
  VERSION=$(value VERSION '' release.env) IMAGES=$(value IMAGES '' release.env)
  export VERSION IMAGES
  [[ $(value VERSION) == "$VERSION" ]] || fail "These scripts belong to version $VERSION. Remove VERSION from $PWD/.env."
  [[ -e settings.env ]] || cp settings.env.example settings.env
fi

if [[ -z ${ENGINE:-} ]]; then
  docker info &> /dev/null && docker compose version &> /dev/null && ENGINE=docker || ENGINE=podman
fi
export ENGINE BUILDAH_FORMAT=docker # Podman's own format has no health checks
project=$(value COMPOSE_PROJECT_NAME videoplatform)
backup_image=$(value IMAGES localhost/videoplatform)/backup:$(value VERSION latest)

# The names of a service's containers, in the order of their numbers.
containers_of() {
  $ENGINE ps -a --format '{{.Names}}' --filter "label=com.docker.compose.project=$project" --filter "label=com.docker.compose.service=$1" | sort -V
}

# The published image of a store. Empty for a service whose image deploy/build makes.
image_of() { sed -n "/^  $1:\$/,/^\$/ s/^    image: \([^\$].*\)/\1/p" compose.yaml; }

all_services() { sed -n '/^services:$/,/^volumes:$/ s/^  \([a-z0-9-]*\):$/\1/p' compose.yaml; }

# images_of SERVICE...: their images, published or not.
images_of() {
  local service
  for service; do sed -n "/^  $service:\$/,/^\$/ s/^    image: //p" compose.yaml; done |
    sed "s|.{IMAGES[^}]*}|${backup_image%/backup:*}|; s|.{VERSION[^}]*}|${backup_image##*:}|" | sort -u
}

# The variable of .env with a service's number of replicas. Fails for a service that can have only one.
replicas_variable() { grep -oFw "$(tr a-z- A-Z_ <<< "$1")_REPLICAS" <(grep -v '^#' compose.yaml); }

# Tells new workers how many share the server's cores. A number that a calling script has exported stays.
count_workers() {
  WORKERS_PER_MACHINE=$(value WORKERS_PER_MACHINE "$(value PROCESSING_WORKER_REPLICAS 1)")
  export WORKERS_PER_MACHINE
}

# Derives what compose.yaml needs from the two switches of .env: RTMPS_PORT and MEDIAMTX_HOST.
export_protocols() {
  local host port
  host=$(value PUBLIC_URL) port=$(value RTMPS_PORT) RTMPS_URL=$(value RTMPS_URL) MEDIAMTX_HOST=$(value MEDIAMTX_HOST)
  host=${host#*://}
  export RTMPS_URL MEDIAMTX_HOST RTMPS_CERTIFICATE='' MEDIAMTX_SERVICE='' MEDIAMTX_UPSTREAM='' SRT_URL=''
  [[ -z $port ]] || export RTMPS_FOLDER=private/certificates RTMPS_CERTIFICATE=/certificates/tls.crt \
    RTMPS_URL=${RTMPS_URL:-rtmps://${host%%[:/]*}:${port##*:}/live}
  [[ -z $MEDIAMTX_HOST ]] || export MEDIAMTX_COUNT=1 MEDIAMTX_SERVICE=mediamtx MEDIAMTX_UPSTREAM='server mediamtx:8889 max_fails=0;' \
    SRT_URL=srt://$MEDIAMTX_HOST:8890 HAS_WHIP=true
}

# is_replaced SERVICE: whether .env names another server instead of this bundled one.
is_replaced() {
  case $1 in
    postgres) [[ -n $(value POSTGRES_SERVER) ]] ;;
    messaging) [[ -n $(value MESSAGING_CONNECTION) ]] ;;
    minio) grep -qiE '(^|;) *Endpoint *=' <<< "$(value STORAGE_CONNECTION)" ;;
    *) false ;;
  esac
}

# A .env without the setting is from a release that always ran it.
chunk_store=$(value CHUNK_STORE true)
[[ $chunk_store =~ ^(true|false)$ ]] || fail "CHUNK_STORE in $PWD/.env is '$chunk_store'. Write true or false."

count_variable() { echo "$(tr a-z- A-Z_ <<< "$1")_COUNT"; }

# is_wanted SERVICE: whether this deployment runs it.
is_wanted() {
  [[ $(value "$(count_variable "$1")") != 0 ]] || return 1
  case $1 in
    storage-* | smart-client) $chunk_store ;;
    mediamtx) [[ -n $(value MEDIAMTX_HOST) ]] ;;
    *) ! is_replaced "$1" ;;
  esac
}

only_wanted() {
  local service
  for service; do ! is_wanted "$service" || echo "$service"; done
}

# Checks the stores of .env, and creates the folder for their certificate authorities, which the containers mount.
prepare_stores() {
  (umask 022 && mkdir -p authorities)
  is_replaced postgres || return 0
  # Every service receives POSTGRES_SERVER.
  if grep -qiE '://|(^|;) *(password|pwd|psw) *=' <<< "$(value POSTGRES_SERVER)" || [[ $(value POSTGRES_ACCOUNT) != *=* ]]; then
    fail "Postgres takes two lines in $PWD/.env: POSTGRES_SERVER='Host=...;Port=...' and POSTGRES_ACCOUNT='Username=...;Password=...'"
  fi
}

# A bridge borrows the lowest MAC address of its containers, unless it is given one. When that container is removed, the others send to an address that no
# longer exists, and find no service by its name for 40 seconds. Later versions of netavark than Debian 12's set one: containers/netavark#833.
pin_bridge() {
  local bridge
  [[ $ENGINE == podman ]] && bridge=$(podman network inspect --format '{{.NetworkInterface}}' "${project}_default" 2> /dev/null) || return 0
  grep -qsx 1 "/sys/class/net/$bridge/addr_assign_type" || return 0 # 1: not set by anyone
  ip link set dev "$bridge" address "$(< "/sys/class/net/$bridge/address")" ||
    echo "Install iproute2. Without it, removing a container can interrupt the others for a minute." >&2
}
pin_bridge

# Waits until the gateway knows every container of a service that it sends requests to.
await_discovery() {
  local gateway container address deadline=$((SECONDS + 60))
  [[ $1 != live-api ]] || sleep 2 # an older deployment's nginx ingest keeps an address for this long
  gateway=$(containers_of gateway)
  # Not by compose.yaml: while the chunk store is being added, the running gateway does not look for it yet.
  [[ $($ENGINE exec "$gateway" env 2> /dev/null) == *"=server $1:"* ]] || return 0
  for container in $(containers_of "$1"); do
    address=$($ENGINE inspect --format '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "$container")
    until [[ -z $address ]] || $ENGINE exec "$gateway" grep -qF "server $address:" /tmp/site.conf; do
      ((SECONDS < deadline)) || fail "The gateway has not found $container within a minute. Look at: $PWD/compose logs gateway"
      sleep 0.5
    done
  done
}

# up ARGUMENT ...: podman-compose prints its commands with the secrets in them, and an error for each container that exists. Docker
# prints four lines for each container.
up() {
  { ./compose up -d "$@" 2>&1 > /dev/null; } |
    { grep -vE 'name .* already in use|no such (volume|network)| ((Creat|Start)(ing|ed)|Recreated?|Running) *$' >&2 || true; }
}

remove() { $ENGINE stop -t "${grace:-30}" "$@" > /dev/null && $ENGINE rm "$@" > /dev/null; }

# Creates the containers that a service lacks, and waits until these are ready. Older ones may never be, if their password was replaced.
start_missing() {
  local container older variable wanted=1 deadline=$((SECONDS + 180))
  older=$(containers_of "$1")
  up --no-recreate "$1"
  ! variable=$(replicas_variable "$1") || wanted=$(value "$variable" 1)
  # podman-compose succeeds even if it could not create one.
  (($(containers_of "$1" | wc -l) >= wanted)) || fail "A container of $1 could not be created: see above."
  for container in $(containers_of "$1" | grep -vxF "$older"); do
    until is_ready "$1" "$container" 2> /dev/null; do
      ((SECONDS < deadline)) || fail "$container is not ready after 3 minutes. Its log ends with:"$'\n'"$($ENGINE logs --tail 20 "$container" 2>&1)"
      sleep 1
    done
  done
}

is_ready() { # SERVICE CONTAINER
  case $1 in
    migrations) [[ $(timeout 5 $ENGINE wait "$2") == 0 ]] ;;
    gateway) get "$2" /health > /dev/null ;;
    postgres | messaging | minio) $ENGINE exec "$2" true ;; # their clients retry
    mediamtx) [[ $($ENGINE inspect --format '{{.State.Running}}' "$2") == true ]] ;; # its image has no shell
    processing-worker) get "$2" /ready > /dev/null && [[ $(get "$2" /health) == *'"status":"ok"'* ]] ;; # a degraded one takes no work
    *) get "$2" /ready > /dev/null ;;
  esac
}

# get CONTAINER PATH: prints the service's response, and fails unless it is a 200. The images have no curl.
# The gateway has HTTP_PORT, the others HTTP_PORTS.
get() {
  local response
  response=$($ENGINE exec "$1" timeout 20 bash -c \
    'exec 3<> /dev/tcp/127.0.0.1/$HTTP_PORTS$HTTP_PORT && printf "GET %s HTTP/1.0\r\nHost: localhost\r\n\r\n" "$0" >&3 && cat <&3' "$2") &&
    [[ $response == 'HTTP/1.1 200'* ]] && echo "$response"
}

# put NAME VALUE: into .env, which an operator may have created readable by all users
put() {
  local others
  others=$(sed "/^$1=/d" .env)
  (umask 077 && printf '%s\n' ${others:+"$others"} "$1=$2" > .env.new && sync .env.new && mv .env.new "$(readlink -f .env)")
}

set_if_missing() { grep -q "^$1=" .env || put "$1" "$2"; }

# Copies into .env what it lacks of .env.example, and generates the secrets. An upgrade can bring new ones.
add_missing_settings() {
  local name default
  [[ -e .env ]] || fail "The platform was not started from this folder yet: deploy/start HOST"
  if grep -q ^WEB_SECRET= .env; then # an upgrade changes neither who can register nor what runs
    set_if_missing REGISTRATION open
    set_if_missing CHUNK_STORE true
  fi
  while IFS='=' read -r name default; do
    set_if_missing "$name" "${default:-$(od -vAn -N24 -tx1 /dev/urandom | tr -d ' \n')}"
  done < <(grep '^[A-Z]' .env.example)
  chunk_store=$(value CHUNK_STORE)
}
