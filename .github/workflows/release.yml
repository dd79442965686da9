# Attaches the package to the release of a tag like v0.6.0.
name: release
on:
  push: { tags: ["v*"] }
permissions: { contents: read }
jobs:
  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with: { persist-credentials: false }
      - uses: actions/setup-node@v4
        with: { node-version: 22 }
      - run: npm ci && npm test && npm pack
      - name: The package installs, and has the tag's version
        run: |
          npm install --prefix "$RUNNER_TEMP/site" "$PWD/croft-${GITHUB_REF_NAME#v}.tgz"
          "$RUNNER_TEMP/site/node_modules/.bin/croft" --version
      - uses: actions/upload-artifact@v4
        with: { name: package, path: "croft-*.tgz", if-no-files-found: error }
  # A separate job, so that no dependency's code runs with a token that can write.
  attach:
    needs: package
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions: { contents: write }
    steps:
      - uses: actions/download-artifact@v4
        with: { name: package }
      - run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null; then
            gh release upload "$GITHUB_REF_NAME" croft-*.tgz
          else
            gh release create "$GITHUB_REF_NAME" croft-*.tgz --verify-tag --notes "To upgrade a site, follow CHANGELOG.md."
          fi
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
