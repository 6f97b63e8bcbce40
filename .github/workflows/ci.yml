name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
  # Vulnerabilities are also published while the code does not change.
  schedule:
    - cron: "17 5 * * 1"

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: test ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        part: [modules, system, ui, tools]
    steps:
      # The upgrade test of the chart reads the last release from the history.
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: ./.github/actions/setup
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq zsh fish lintian python3-yaml
      - run: sudo testing/install-alertmanager.sh /usr/local/bin
      - run: ./heliograph doctor
      - run: sh testing/fetch-conformance.sh "$RUNNER_TEMP/third-party"
      - name: Run the tests
        env:
          SUDO: sudo # for the tests that start the image and the Debian package
        run: |
          cat .ci/allowed-skips.txt .github/allowed-skips.txt >"$RUNNER_TEMP/allowed-skips.txt"
          ./heliograph test --all --part ${{ matrix.part }} --coverage \
            --third-party "$RUNNER_TEMP/third-party" --allowed-skips "$RUNNER_TEMP/allowed-skips.txt"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: reports-${{ matrix.part }}
          path: |
            **/target/*-reports/
            **/target/site/jacoco/
            target/test-results/
            ui/test-output/*.xml
            ui/test-output/failures/
            ui/test-output/coverage/

  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
      - run: ./heliograph package
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: dist/

  dependencies:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
      # It lists the exact libraries that are shipped, including transitive ones.
      - name: Extract the bill of materials
        run: |
          archive=$(./heliograph package archive --fast)
          tar -xOf "$archive" --wildcards '*/sbom.cdx.json' >"$RUNNER_TEMP/sbom.cdx.json"
      - name: Scan for known vulnerabilities
        run: |
          go run github.com/google/osv-scanner/v2/cmd/osv-scanner@v2.7.1 scan source \
            --lockfile "$RUNNER_TEMP/sbom.cdx.json" --lockfile ui/package-lock.json
