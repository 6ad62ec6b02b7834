# This workflow has been checked with actionlint, but has never run. See docs/contributing/releasing.md.
name: Try a release and scan its SBOMs

on:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

env:
  MVNW_REPOURL: ${{ vars.MVNW_REPOURL }} # for runners whose Maven is too old

jobs:
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: scripts/try-release
      - name: Give the SBOMs the ending that the scanner looks for
        run: |
          mkdir sboms
          cp target/trial-release/*.cdx.json sboms
          for sbom in target/trial-release/maven/dev/concord/*/*/*-cyclonedx.json; do
            cp "$sbom" "sboms/$(basename "$sbom" -cyclonedx.json).jar.cdx.json"
          done
      - uses: google/osv-scanner-action/osv-scanner-action@v2.8.1
        with:
          scan-args: |-
            --recursive
            sboms
