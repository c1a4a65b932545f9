name: Prepare
description: Installs the .NET SDK and micromamba, and restores the caches. ./test installs the rest.

runs:
  using: composite
  steps:
    - uses: actions/setup-dotnet@v4
      with:
        global-json-file: global.json
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
        micromamba-binary-path: ${{ runner.temp }}/bin/micromamba
    - run: echo "$RUNNER_TEMP/bin" >> "$GITHUB_PATH"
      shell: bash
    - uses: actions/cache@v4
      with:
        path: |
          ~/.nuget/packages
          ~/.cache/videoplatform
          artifacts/test-media
        key: tests-${{ hashFiles('**/packages.lock.json', 'scripts/programs/*.txt') }}
