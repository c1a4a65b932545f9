name: Long lanes

on:
  schedule:
    - cron: "17 2 * * 2,5"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Not --cluster and --faults: they need cgroup v1, which GitHub's runners do not have.
  lane:
    strategy:
      fail-fast: false
      matrix:
        lane: [full, browser, soak, stores, containers, ffmpeg 5.1, ffmpeg 7.1]
    uses: ./.github/workflows/lane.yml
    with:
      command: ./test --${{ matrix.lane }}
      name: ${{ matrix.lane }}
      minutes: 240
