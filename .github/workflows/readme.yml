# The README's two commands on a new machine, which downloads upstream's binaries, images and plugins.
name: readme
on:
  schedule: [{ cron: "17 4 * * 1" }]
  workflow_dispatch:
permissions: { contents: read }
jobs:
  readme:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: npm test
            script: npm test
          - name: npm run lab
            script: |
              npm run lab
              eval "$(npx croft lab env)"
              curl -fsS --retry 10 --retry-all-errors "$(pulumi stack output page)"
              pulumi preview --expect-no-changes
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
        with: { persist-credentials: false }
      - uses: actions/setup-node@v4
        with: { node-version: 22 }
      - uses: actions/setup-go@v5
        with: { go-version: "1.26", check-latest: true, cache: false }
      - run: .github/on-debian.sh "$SCRIPT"
        env:
          SCRIPT: ${{ matrix.script }}
