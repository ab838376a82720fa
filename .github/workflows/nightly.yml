---
name: Full check

"on":
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
  workflow_call:  # by the release workflow

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0  # make compat builds the releases
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          check-latest: true
      - uses: actions/setup-node@v6
        with:
          node-version: "26"
      - uses: hashicorp/setup-terraform@v3
        with:
          terraform_version: "1.11.4"
          terraform_wrapper: false
      # The random drill and its tests need root for their network namespaces, and skip themselves without it.
      - run: sudo env "PATH=$PATH" .ci/full
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: times-of-the-full-check
          path: .cache/ci
          include-hidden-files: true
