# .github/workflows/hunt.yml
name: hunt
on: pull_request
jobs:
  hunt:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/checkout@v7
        with:
          ref: ${{ github.event.pull_request.base.sha }}
          path: baseline
      # Build your system here and in "baseline", if it needs a build.
      - uses: OWNER/ballotproof@main
        with:
          command: hunt --system my-kv-process.yaml --baseline baseline/my-kv-process.yaml --environment sim --time-limit 5m
