# The weekly rota: every acceptance case in its full form. dev/acceptance/schedule.ts makes the list.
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
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      turns: ${{ steps.list.outputs.turns }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: npm ci
      - id: list
        env:
          CGROUP_V1_RUNNER: ${{ vars.CGROUP_V1_RUNNER }}
        run: |
          turns=$(npm run --silent acceptance -- --turns)
          if [[ -z $CGROUP_V1_RUNNER ]]; then
            echo '::warning::The Kubernetes cases do not run. Set the variable CGROUP_V1_RUNNER to the label of a runner with cgroup v1.'
            turns=$(jq --compact-output 'map(select(.needsCgroupV1 | not))' <<<"$turns")
          fi
          echo "turns=$turns" >>"$GITHUB_OUTPUT"
  turn:
    name: ${{ matrix.name }} ${{ matrix.part }}
    needs: list
    strategy:
      fail-fast: false
      max-parallel: 10
      matrix:
        include: ${{ fromJSON(needs.list.outputs.turns) }}
    runs-on: ${{ matrix.needsCgroupV1 && vars.CGROUP_V1_RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: ${{ runner.temp }}/micromamba/micromamba
          init-shell: none
      - run: .github/in-debian .ci/turn "$CASE" "$PART"
        env:
          CASE: ${{ matrix.name }}
          PART: ${{ matrix.part }}
