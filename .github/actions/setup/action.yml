name: Set up
description: Installs Java, Node and Go, with their package caches.

runs:
  using: composite
  steps:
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
        go-version: stable
        cache-dependency-path: "**/go.sum"
