---
name: Release

"on":
  push:
    tags: ["v*"]

permissions:
  contents: write
  packages: write
  id-token: write
  attestations: write

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      VERSION: ${{ github.ref_name }}
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-go@v6
        with:
          go-version-file: scripts/release/go.mod
      - run: make release
      - run: make release-test
      - uses: actions/attest-build-provenance@v3
        with:
          subject-path: dist/*
      - run: gh release create "$VERSION" dist/* --verify-tag --title "$VERSION" --notes-file CHANGELOG.md
      - run: |
          echo "$GH_TOKEN" | skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          skopeo copy --all "oci-archive:dist/punchclock-image-$VERSION.tar" "docker://ghcr.io/$GITHUB_REPOSITORY:$VERSION"
