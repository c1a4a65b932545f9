name: Lane

# Runs one command of the tests. The other workflows call it.
on:
  workflow_call:
    inputs:
      command: { type: string, required: true }
      name: { type: string, required: true }
      minutes: { type: number, required: true }

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.minutes }}
    # Ubuntu has Chromium and Firefox only as snaps, and the released versions need Debian 12's servers. The sandbox of ffmpeg, Podman and
    # the test cluster create namespaces.
    container:
      image: debian:12
      options: --init --privileged --shm-size 2g
      volumes: [/var/lib/containers] # overlayfs cannot be nested
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git libicu72 procps zstd
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # --soak builds the releases
          persist-credentials: false
      - run: git config --global --add safe.directory '*'
      - uses: ./.github/actions/prepare
      - run: bash -c "$COMMAND"
        env:
          COMMAND: ${{ inputs.command }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: results-${{ inputs.name }}
          path: artifacts/test-results
