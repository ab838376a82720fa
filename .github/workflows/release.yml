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
  check:
    permissions:
      contents: read
    uses: ./.github/workflows/nightly.yml

  zones:
    permissions:
      contents: read
    runs-on: ubuntu-24.04
    container: debian:stable
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
      - name: Check that no newer time zone table exists
        run: scripts/update-zones --check

  compose:
    permissions:
      contents: read
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - name: Start, back up and restore with real Docker
        run: |
          docker compose up --wait
          docker compose logs setup | grep --quiet 'http://localhost:8080/board#code='
          curl --fail --silent --output /dev/null http://localhost:8080/
          docker compose exec -T backup punchclock backup now
          docker compose down --volumes
          docker compose run -T --rm backup backup restore --from /backups
          docker compose up --wait
          docker compose exec -T backup punchclock company complete
      - if: failure()
        run: docker compose logs

  release:
    needs: [check, zones, compose]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      VERSION: ${{ github.ref_name }}
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0  # make release-test builds the previous release
      # The binaries contain the standard library, so they need the newest patch release of Go. With go-version-file the
      # action would install exactly the patch release of the go line, which is only a minimum.
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          check-latest: true
      - run: make release
      # The published binaries are stripped, and for such a binary govulncheck reports every advisory of each module, even
      # one without a fix in a package that is not linked, such as x/crypto/openpgp. So this step links the same compiled
      # packages again, with their symbols.
      - name: Check the binaries for known vulnerabilities
        run: |
          go install golang.org/x/vuln/cmd/govulncheck@v1.11.0
          for arch in amd64 arm64; do
            for program in punchclock punchclock-lab; do
              binary=$RUNNER_TEMP/$program-linux-$arch
              CGO_ENABLED=0 GOARCH=$arch go build -pgo=auto -trimpath -ldflags=-w -o "$binary" "./node/cmd/$program"
              govulncheck -mode=binary "$binary"
            done
          done
      - run: make release-test
      - uses: actions/attest-build-provenance@v3
        with:
          subject-path: dist/*
      - run: gh release create "$VERSION" dist/* --verify-tag --title "$VERSION" --notes-file CHANGELOG.md
      - run: |
          echo "$GH_TOKEN" | skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          skopeo copy --all "oci-archive:dist/punchclock-image-$VERSION.tar" "docker://ghcr.io/$GITHUB_REPOSITORY:$VERSION"
