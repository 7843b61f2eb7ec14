# The static checks, the quick tests and the page tests on Windows and macOS.
name: Other systems

on:
  workflow_dispatch:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm run lint
      - run: npm test
      - run: npm test -- page
