name: checks
on: pull_request
permissions: { contents: read }
concurrency: { group: "checks-${{ github.ref }}", cancel-in-progress: true }
jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: actions/setup-node@v4
        with: { node-version: 22 }
      - uses: actions/setup-go@v5
        with: { go-version: "1.26", check-latest: true, cache: false }
      - run: .github/on-debian.sh .ci/run
