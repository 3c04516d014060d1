# The whole acceptance suite, once a week.
name: acceptance
on:
  schedule:
    - cron: '17 1 * * 6'
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: acceptance
jobs:
  suite:
    runs-on: ${{ vars.CGROUP_V1_RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: ${{ runner.temp }}/micromamba/micromamba
          init-shell: none
      - env:
          CGROUP_V1_RUNNER: ${{ vars.CGROUP_V1_RUNNER }}
        run: |
          except=()
          if [[ -z $CGROUP_V1_RUNNER ]]; then
            echo '::warning::The Kubernetes cases do not run. Set the variable CGROUP_V1_RUNNER to the label of a runner with cgroup v1.'
            except=(--except kubernetes)
          fi
          .github/in-debian .ci/acceptance "${except[@]}"
