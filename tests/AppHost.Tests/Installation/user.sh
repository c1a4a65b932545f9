# shellcheck shell=bash
# Part of trial: what a user does with the platform on the server. Keeps the admin's key and the videos' ids in the current folder.
site=https://127.0.0.1

eventually() {
  local deadline=$((SECONDS + 240))
  until "$@" > /dev/null; do
    ((SECONDS < deadline)) || fail "Not true after four minutes: $*"
    sleep 1
  done
}

request() {
  server client curl --noproxy '*' -sSk --max-time 60 --fail-with-body -H "X-API-Key: $(cat key 2> /dev/null)" "$site$1" "${@:2}"
}

post() { request "$1" -H 'Content-Type: application/json' -d "$2"; }
has() { request "$1" 2> /dev/null | jq -er "$2"; }

sign_in() { # PASSWORD
  post /api/v1/auth/login "{\"email\":\"admin@localhost\",\"password\":\"$1\"}" | jq -er .api_key > key.new
  mv key.new key
}

# Decodes two seconds of a video or a live stream.
play() {
  eventually request "/stream/$1/manifest" --no-show-error
  server run 'cat */deploy/private/certificates/tls.crt' < /dev/null > trusted
  no_proxy='*' SSL_CERT_FILE=trusted server client timeout 60 ffmpeg -nostdin -v error -xerror -f hls -i "$site/stream/$1/manifest" \
    -map 0:a:0 -map 0:v -t 2 -y -f framecrc frames
  (($(grep -c '^0,' frames) >= 40 && $(grep -c '^1,' frames) >= 40)) || fail "$1 has too few frames of video or audio."
}

play_ready() {
  eventually has "/video/$1/status" '.state == "READY"'
  play "$1"
}

make_clip() { # SIZE SECONDS
  ffmpeg -nostdin -v error -f lavfi -i "testsrc2=s=$1:d=$2" -f lavfi -i "sine=d=$2" -c:v mpeg4 -q:v 3 -y clip.mp4
}

upload() { # SIZE SECONDS
  make_clip "$@"
  request /upload -F file=@clip.mp4 | jq -er .videoId >> videos
  play_ready "$(tail -n 1 videos)"
}

find_slide() {
  local video slides
  ffmpeg -nostdin -v error -f lavfi -i color=white:s=1280x720:d=30 -f lavfi -i sine=d=30 -c:v libx264 -preset ultrafast -y -vf \
    "drawtext=text=Osmosis:enable='lt(t,15)':x=99:y=99:fontsize=60,drawtext=text=Photosynthesis:enable='gte(t,15)':x=99:y=99:fontsize=60" clip.mp4
  video=$(request /upload -F file=@clip.mp4 | jq -er .videoId | tee -a videos)
  slides=/api/v1/videos/$video/slides
  eventually has "$slides" '.slides | length == 2'
  post "$slides/approve" "$(has "$slides" '{ids: [.slides[].id]}')" > /dev/null
  [[ $(request '/api/v1/videos?q=photosynthesis') == *"$video"* ]] || fail "The word on a slide is not found."
}

upload_chunks() {
  make_clip 320x180 3
  request /upload -F title=Chunks -F video=@clip.mp4 > chunked
  eventually has "$(jq -er .status_url chunked)" '.status == "completed"'
  read_chunks > chunks
}

read_chunks() { server client curl --noproxy '*' -sSf --max-time 60 "http://127.0.0.1:8888/api/stream/$(jq -er .video_id chunked)"; }

broadcast() {
  local show=show-$RANDOM encoder
  post /streams "$(jq -n --arg id $show '{streamId: $id, title: "Show", startTime: (now | todate),
    ingestEndpoints: [{protocol: "rtmp", url: "rtmp://127.0.0.1:1935/live/\($id)"}]}')" > /dev/null
  eventually has /streams/$show '.workflow.state == "AwaitLifecycleConfirmation"'
  server client ffmpeg -nostdin -v fatal -re -f lavfi -i testsrc2=s=320x180 -f lavfi -i sine -t 300 -c:v libx264 -preset ultrafast -g 50 \
    -c:a aac -f flv "$(has /streams/$show .ingest.pushUrl)" &
  encoder=$!
  play $show
  kill $encoder
}

play_all() {
  local video
  while read -r video; do play_ready "$video"; done < videos
  [[ ! -e chunks ]] || read_chunks | cmp - chunks
}
