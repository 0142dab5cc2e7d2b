# Builds and tests each push. docs/testing.md lists the parts that a container skips.
name: Test

on:
  push:
    branches: ['**']
  pull_request:
  workflow_call: # release.yml tests a tag before it publishes

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        # Together these are all parts of scripts/ci/ci.py; a test checks that. Each brings the builds that it needs.
        include:
          - name: tree
            parts: format shell workflows lint alone windows
          - name: tests
            parts: >-
              'tests dev' kills 'crash points' 'kill files' 'kill runs' 'kill window' 'without add-ons'
          - name: release
            parts: package 'own core' 'python 3.9' decks lab campaign swarm schedules
          - name: browser
            parts: npm 'quick browser' browser
          - name: sanitizers
            parts: fuzz 'base asan' 'tests asan' digests seeds
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:12 # not the slim image: the browser edition includes licences from /usr/share/doc
      # --init reaps the processes that tests kill. The leak sanitizer needs ptrace.
      options: --init --cap-add SYS_PTRACE --shm-size 1g
    env:
      LANG: C.UTF-8
      CCACHE_DIR: /tmp/ccache
      CCACHE_MAXSIZE: 500M
      RAFTARIUM_BASE: ${{ github.event.pull_request.base.sha || github.event.before }} # for scripts/ci/alone
    steps:
      # Without git, the checkout has no history. scripts/test installs the other packages.
      - name: Install git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # scripts/lint compares with an old commit
          persist-credentials: false
      - uses: actions/cache@v5
        with:
          path: /tmp/ccache
          key: ccache-${{ matrix.name }}-${{ github.sha }}
          restore-keys: ccache-${{ matrix.name }}-
      # The tests get Go, Python 3.9 and actionlint from conda-forge. With micromamba, skipping them is a failure.
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Check that micromamba is there to install Go
        run: micromamba --version
      # Firefox refuses to run as root in the home folder of another user.
      - name: Build and test
        run: HOME=/root scripts/test --ci ${{ matrix.parts }}
