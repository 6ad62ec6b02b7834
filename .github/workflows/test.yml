# This workflow has been checked with actionlint, but has never run. See docs/contributing/releasing.md.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

env:
  MVNW_REPOURL: ${{ vars.MVNW_REPOURL }} # for runners whose Maven is too old

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the upgrade tests build earlier releases
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "MVNW_REPOURL=$MVNW_REPOURL" .ci/run "$STAGES"
        env:
          STAGES: ${{ contains(fromJSON('["push", "pull_request"]'), github.event_name) && 'main' || 'all' }}

  quick:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04-arm, macos-15]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./build test

  # The build needs a POSIX system, so Windows only runs what Linux has built.
  build-for-windows:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./build -Dquick -DskipTests -pl tests/windows -am package
      - uses: actions/upload-artifact@v7
        with:
          name: windows-tests
          path: |
            tests/logging.properties
            tests/windows/run
            tests/windows/target/modules
            tests/windows/target/test-classes
          retention-days: 1

  windows:
    needs: build-for-windows
    runs-on: windows-2025
    timeout-minutes: 30
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: windows-tests
          path: tests
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - run: bash tests/windows/run "$JAVA_HOME"
        shell: bash
