# .github/workflows/grade.yml: GitHub Actions check every push. PACKAGE is Flotilla's git URL or package file.
name: Raft
on: push
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-go@v7
        with:
          go-version: stable
      - run: npm pack --quiet --allow-git=all --pack-destination "$RUNNER_TEMP" PACKAGE
      - run: npm install --global "$RUNNER_TEMP"/flotilla-*.tgz
      - run: flotilla check
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failing-run
          path: runs/
          if-no-files-found: ignore
