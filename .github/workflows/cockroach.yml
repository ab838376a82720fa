---
# CockroachDB has a licence of its own. This workflow does nothing until an owner of the repository has read that licence,
# and has set the repository variable COCKROACH_LICENSE_ACCEPTED to true. The variable COCKROACH_VERSION chooses another
# release. The workflow has never run; see docs/operations/cockroachdb.md.
name: CockroachDB

"on":
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: cockroach-${{ github.ref }}
  cancel-in-progress: true

jobs:
  cockroach:
    if: vars.COCKROACH_LICENSE_ACCEPTED == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        check: [tests, certify, drills]
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0  # some tests build the last release
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          check-latest: true
      - uses: actions/setup-node@v6
        with:
          node-version: "26"

      - name: Install the vendor's binary
        working-directory: ${{ runner.temp }}
        env:
          NAME: cockroach-${{ vars.COCKROACH_VERSION || 'v26.2.5' }}.linux-amd64
        run: |
          curl -fsS --retry 3 --remote-name-all "https://binaries.cockroachdb.com/$NAME".{tgz,tgz.sha256sum}
          sha256sum --check "$NAME.tgz.sha256sum"
          tar -xzf "$NAME.tgz"
          echo "$PWD/$NAME" >>"$GITHUB_PATH"

      - if: matrix.check == 'tests'
        run: make test-cockroach TIMEOUT=60m

      - if: matrix.check == 'certify'
        name: Certify a new cluster of three regions
        run: |
          make programs
          server=0
          for region in us-east eu-west ap-south; do
            cockroach start --insecure --background --locality="region=$region" --store="$RUNNER_TEMP/$region" \
              --listen-addr="127.0.0.1:$((26257 + server))" --http-addr="127.0.0.1:$((8080 + server))" \
              --join=127.0.0.1:26257,127.0.0.1:26258,127.0.0.1:26259 >"$RUNNER_TEMP/$region.log" 2>&1
            server=$((server + 1))
          done
          cockroach init --insecure --host=127.0.0.1:26257
          # Naming the regions makes the migration wait until their servers have joined.
          bin/punchclock-lab certify --regions=us-east,eu-west,ap-south \
            --database-url='postgres://root@127.0.0.1:26257/defaultdb?sslmode=disable' \
            --database-url='postgres://root@127.0.0.1:26258/defaultdb?sslmode=disable' \
            --database-url='postgres://root@127.0.0.1:26259/defaultdb?sslmode=disable'

      - if: matrix.check == 'drills'
        name: Break one region in each way
        run: |
          make programs
          status=0
          for drill in kill-region-with-database freeze-region-database partition-region move-region payday; do
            # partition-region needs root for its network namespaces.
            sudo env "PATH=$PATH" bin/punchclock-lab drill "$drill" --engine=cockroach || status=1
          done
          exit "$status"
