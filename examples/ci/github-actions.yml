# .github/workflows/nightly.yml
name: nightly
on:
  schedule:
    - cron: '0 2 * * *'
  workflow_dispatch:
jobs:
  night:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      # Build your system here, if it needs a build.
      - uses: OWNER/ballotproof@main
        with:
          command: nightly nightly.yaml
