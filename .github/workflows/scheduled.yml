# The long runs and the core's line coverage, once a week, in the same container as tests.yml.
name: Soak and coverage

on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  run:
    strategy:
      fail-fast: false
      matrix:
        task: [test soak, coverage]
    runs-on: ubuntu-latest
    timeout-minutes: 360
    container:
      image: node:20-bookworm
      options: --init --privileged --shm-size 2g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: chown -R root . "$HOME"
      - run: .ci/install
      - if: matrix.task == 'test soak'
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - if: matrix.task == 'test soak'
        name: Install the Kubernetes control plane
        run: |
          micromamba create -y -p /opt/kubernetes -c conda-forge kubernetes-server=1.34
          echo /opt/kubernetes/bin >> "$GITHUB_PATH"
      - run: npx -y deno@2.9.6 task ${{ matrix.task }}
