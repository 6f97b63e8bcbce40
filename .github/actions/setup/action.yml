name: Set up
description: Installs Java, Node, Go and Python, with their package caches.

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
        node-version: 26
        cache: npm
        cache-dependency-path: ui/package-lock.json
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    - uses: actions/setup-go@v6
      with:
        go-version: "1.27"
        cache-dependency-path: "**/go.sum"
