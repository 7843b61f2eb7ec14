# Once all tests have passed, a tag such as v0.5.0 gets a release: the package that the README offers, the site
# and their checksums.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/scheduled.yml
  publish:
    needs: test
    permissions:
      contents: write
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Check that the tag names the version in package.json
        run: test "$GITHUB_REF_NAME" = "v$(./flotilla --version)"
      - run: ./flotilla release
      - run: gh release create "$GITHUB_REF_NAME" release/* --verify-tag --notes-file release/notes.md
        env:
          GH_TOKEN: ${{ github.token }}
