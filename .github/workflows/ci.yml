name: ci
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      # .ci/install takes actionlint from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: ${{ runner.temp }}/micromamba/micromamba
          init-shell: none
      # Some tests simulate as another user than root.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # .ci/run needs root on Debian, and starts a Docker engine of its own. The key "container" would give it the runner's engine, which
      # does not see the files of the tests.
      - run: >-
          docker run --rm --init --privileged --cgroupns host
          --volume /var/lib/docker
          --volume "$PWD:/source:ro"
          --volume "$RUNNER_TEMP/micromamba/micromamba:/usr/local/bin/micromamba:ro"
          node:20-bookworm
          bash -c 'cp -R /source /ballotproof && exec /ballotproof/.ci/run'
