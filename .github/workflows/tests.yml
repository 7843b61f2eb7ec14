# The static checks, the quick tests and the gate on Linux. They need Debian's packages, and privileges to create
# namespaces for their sandboxes.
name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  linux:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: node:26-bookworm
      options: --init --privileged --shm-size 2g
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Git and Firefox refuse folders that belong to another user.
      - run: chown -R root . "$HOME"
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: traces-and-pictures
          path: tests/out
