version: 2
# One pull request a week for each ecosystem, because each runs the whole CI. Major versions get their own.
updates:
  - package-ecosystem: maven
    directories: [/, /tools/benchmarks/cassandra]
    schedule: {interval: weekly}
    commit-message: {prefix: build}
    groups:
      maven: {update-types: [minor, patch]}
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
    commit-message: {prefix: ci}
    groups:
      actions: {patterns: ['*']}
  - package-ecosystem: pip
    directories: [/e2e/clients, /tools/manual]
    schedule: {interval: weekly}
    commit-message: {prefix: build}
    groups:
      pip: {update-types: [minor, patch]}
  - package-ecosystem: gomod
    directory: /e2e/clients
    schedule: {interval: weekly}
    commit-message: {prefix: e2e}
    groups:
      go: {update-types: [minor, patch]}
