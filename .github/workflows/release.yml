name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: write
  packages: write

jobs:
  release:
    runs-on: ubuntu-24.04 # has Docker, Helm, jq, zstd and gh
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - name: Log in to the image registry
        run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
        env:
          GH_TOKEN: ${{ github.token }}
      - name: Build, and push the images
        run: IMAGES="ghcr.io/${GITHUB_REPOSITORY,,}" scripts/release "$GITHUB_REF_NAME" --push
      - name: Publish the release's files
        run: |
          [[ $GITHUB_REF_NAME == *-* ]] && prerelease=true || prerelease=false
          files=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME
          gh release create "$GITHUB_REF_NAME" "artifacts/releases/${GITHUB_REF_NAME#v}"/* --verify-tag --prerelease="$prerelease" \
            --notes "[Install]($files/docs/administering/deploy.md), [upgrade]($files/docs/administering/upgrade.md), [changelog]($files/CHANGELOG.md)"
        env:
          GH_TOKEN: ${{ github.token }}
