name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  ci:
    # This runner has Docker, pip, conda and Maven.
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v4
        with:
          # The upgrade tests build the last release from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-go@v5
        with:
          go-version-file: e2e/clients/go.mod
          cache: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Install GCC 16, with the runner's own headers and libraries
        run: |
          conda create -q -y -p "$HOME/gcc" --override-channels -c conda-forge gcc_impl_linux-64=16
          printf '#!/bin/sh\nexec %s --sysroot=/ "$@"\n' "$HOME/gcc/bin/x86_64-conda-linux-gnu-gcc" |
            sudo install /dev/stdin /usr/local/bin/gcc
      - run: .ci/run
        env:
          # The nightly run includes the long tests.
          GROUNDS: ${{ github.event_name == 'schedule' && 'all' || '' }}

  # The chart, three zones and the upgrade, which the K3s stage of .ci/run does not cover. The runner has kind.
  kind:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - run: sudo apt-get update -qq && sudo apt-get install -qq -y redis-tools
      - run: e2e/kind up
      - run: >-
          e2e/kind test ChartE2E DoorsE2E OperatorE2E PodsE2E ImagesE2E RestrictedPodE2E ClosedClusterE2E DayTwoE2E
          'UpgradeE2E#fromTheLastRelease*' '!DayTwoE2E#volumesGrow*' '!PodsE2E#aNodeAskedToEnd*'
          '!ClosedClusterE2E#ordinaryClients*+clusterClientsOutside*+aCapture*'
        env:
          KVORUM_SKIPS: fail
