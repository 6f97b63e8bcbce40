version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: { interval: weekly }
    groups:
      java: { update-types: [minor, patch] }
  - package-ecosystem: npm
    directories: [/ui, /clients/javascript]
    schedule: { interval: weekly }
    groups:
      javascript: { update-types: [minor, patch] }
  - package-ecosystem: gomod
    directories: [/bench/otlpload, /clients/go, /testing/clients/collector]
    schedule: { interval: monthly }
    groups:
      go: { patterns: ["*"] }
  - package-ecosystem: pip
    directories: [/clients/python, /testing/lint]
    schedule: { interval: monthly }
    groups:
      python: { patterns: ["*"] }
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
