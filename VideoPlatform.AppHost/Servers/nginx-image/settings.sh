# shellcheck shell=bash
# Derives variables of gateway.conf.template from the settings of section Gateway, with and without containers.

refuse_setting() {
  echo "$*" >&2
  exit 1
}

read_rate() {
  local rate=${Gateway__RequestsPerSecond:-}
  if [[ -n $rate ]]; then
    [[ $rate =~ ^[1-9][0-9]{0,6}$ ]] || refuse_setting "Gateway:RequestsPerSecond is '$rate'. Set a whole number from 1 to 9999999."
    export GATEWAY_RATE=$rate GATEWAY_BURST=$((10 * rate))
  fi
  export ASSET_RATE=$((10 * GATEWAY_RATE)) ASSET_BURST=$((10 * GATEWAY_BURST)) # a page has up to ten
}

# Only the form is checked, so that no entry is read as a directive or a host name. nginx checks the numbers.
read_proxies() {
  local proxies proxy
  export PROXY_DIRECTIVES='' PROXY_NETWORKS=''
  IFS=$', \n' read -rd '' -a proxies <<< "${Gateway__TrustedProxies:-}" || :
  for proxy in "${proxies[@]}"; do
    [[ $proxy =~ ^([0-9]+(\.[0-9]+){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:]+)(/[0-9]+)?$ ]] ||
      refuse_setting "Gateway:TrustedProxies contains '$proxy'. Set addresses or networks, as in 192.0.2.1,10.0.0.0/8."
    PROXY_DIRECTIVES+="set_real_ip_from $proxy; " PROXY_NETWORKS+="$proxy 1; "
  done
}

read_hosts() {
  local is_routed=${Gateway__RoutesByHost:-} upstream variable server
  export UPSTREAM_HOSTS=''
  [[ ${is_routed,,} == true ]] || return 0
  for upstream in upload_api processing_worker streaming_api streaming_by_track live_api storage_metadata web; do
    variable=${upstream/by_track/api} && variable=${variable^^}
    read -r _ server _ <<< "${!variable}"
    UPSTREAM_HOSTS+="$upstream ${server%%[:;]*}; "
  done
}

export MEDIAMTX=${MEDIAMTX:-server 127.0.0.1 down;} # it is optional
read_rate
read_proxies
read_hosts
