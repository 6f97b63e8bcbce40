name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      # The tests of released clients read them from the history.
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-node@v5
        with:
          node-version: 22
          cache: npm
          cache-dependency-path: ui/package-lock.json
      - uses: actions/setup-go@v6
        with:
          go-version-file: bench/otlpload/go.mod
          cache-dependency-path: "**/go.sum"
      - run: ./heliograph doctor
      - run: ./heliograph test --coverage
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: reports
          path: |
            **/target/*-reports/
            ui/test-output/*.xml
      - uses: actions/upload-artifact@v4
        with:
          name: coverage
          path: |
            **/target/site/jacoco/
            ui/test-output/coverage/

  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-node@v5
        with:
          node-version: 22
          cache: npm
          cache-dependency-path: ui/package-lock.json
      - run: ./heliograph package
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: dist/
