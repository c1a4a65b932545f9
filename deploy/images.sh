# shellcheck shell=bash
# Gets images into the engine, for the scripts of this folder. Needs common.sh.

has_image() { $ENGINE image inspect "$1" &> /dev/null; }

# get_images IMAGE...: those that the engine lacks come from the release's file if it is here, otherwise from their registry.
get_images() {
  local image file='' name folder arch is_loaded=false
  name=$(value IMAGES_FILE '' release.env) arch=$(value IMAGES_ARCH "$(uname -m)" release.env)
  for folder in "${PWD%/*/*}" "${PWD%/*}"; do [[ ! -f $folder/$name ]] || file=$folder/$name; done
  [[ $arch == "$(uname -m)" || $(value IMAGES) != "$IMAGES" ]] ||
    fail "This release's images are for $arch, not for $(uname -m). Build your own: docs/administering/deploy.md."
  for image; do
    ! has_image "$image" || continue
    if [[ -n $file ]] && ! $is_loaded; then
      load_images "$file"
      is_loaded=true
      ! has_image "$image" || continue
    fi

    [[ $image == localhost/* ]] || ! $ENGINE pull "$image" || continue
    [[ -z $name || -n $file ]] || fail "$image is missing. Put $name beside the folder ${PWD%/*}, and run this again."
    [[ ! -e release.env ]] || fail "$image could not be pulled. Check the connection, and whether IMAGES in $PWD/.env is still right."
    fail "$image is missing, and could not be pulled. deploy/build makes the platform's own images."
  done
}

load_images() {
  echo "Loading the images from $1"
  [[ $(sha256sum < "$1") == "$(value IMAGES_SHA256 '' release.env)  -" ]] || fail "$1 is incomplete or damaged. Download it again."
  $ENGINE load --quiet --input "$1" > /dev/null
}
