# All tests, with etcd 3.6, 3.7 and etcd-io/raft's scenarios, in the same container as tests.yml: every week,
# and before a release. The weekly run adds the long runs and the core's line coverage.
name: All tests

on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  run:
    strategy:
      fail-fast: false
      matrix:
        task: >-
          ${{ fromJSON((github.event_name == 'schedule' || github.event_name == 'workflow_dispatch')
          && '["test all", "test soak", "coverage"]' || '["test all"]') }}
    runs-on: ubuntu-latest
    timeout-minutes: 360
    container:
      image: node:26-bookworm
      options: --init --privileged --shm-size 2g
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: chown -R root . "$HOME"
      - run: .ci/install
      - name: Check out etcd-io/raft
        run: |
          git clone --quiet https://github.com/etcd-io/raft /opt/etcd-raft
          git -C /opt/etcd-raft checkout --quiet cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2
          echo FLOTILLA_ETCD_RAFT=/opt/etcd-raft >> "$GITHUB_ENV"
      - if: matrix.task != 'coverage'
        name: Download etcd's official 3.6 and 3.7 releases
        shell: bash
        working-directory: /opt
        run: |
          for version in 3.6.14 3.7.1; do
            url=https://github.com/etcd-io/etcd/releases/download/v$version
            name=etcd-v$version-linux-amd64
            curl -fsSLO "$url/$name.tar.gz"
            curl -fsSL "$url/SHA256SUMS" | sha256sum --check --ignore-missing
            tar xzf "$name.tar.gz" --no-same-owner
            release=${version%.*}
            echo "FLOTILLA_ETCD_${release/./_}=/opt/$name/etcd" >> "$GITHUB_ENV"
          done
      - if: matrix.task == 'test soak'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - if: matrix.task == 'test soak'
        name: Install the Kubernetes control plane
        run: |
          micromamba create -y -p /opt/kubernetes -c conda-forge kubernetes-server=1.34
          echo /opt/kubernetes/bin >> "$GITHUB_PATH"
      - run: ./flotilla ${{ matrix.task }}
