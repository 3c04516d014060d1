# .github/workflows/nightly.yml
# A nightly run that keeps one issue for each open bug. It finds an issue by the id in its title.
name: nightly
on:
  schedule:
    - cron: '0 2 * * *'
  workflow_dispatch:
permissions:
  actions: read # fetches the ledger of bugs from the last run
  contents: read
  issues: write
concurrency: nightly
jobs:
  night:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the history has the commits that brought and fixed each bug
      # Build your system here, if it needs a build.
      - uses: OWNER/ballotproof@main
        id: night
        with:
          command: nightly nightly.yaml
      - name: Open and close the issues
        # Another branch may have a bug that is fixed, or a fix that is not merged. A schedule runs on the default branch.
        # A re-run of an old job has no list of open bugs.
        if: >-
          always() && steps.night.outputs.open-bugs != '' &&
          (github.event_name == 'schedule' || github.ref == format('refs/heads/{0}', github.event.repository.default_branch))
        shell: bash # in a container the default is sh, and the image needs gh and jq
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          JOB: ${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}
          # The sentences have values of your system, so they must not become a part of the script.
          OPEN: ${{ steps.night.outputs.open-bugs }}
          FIXED: ${{ steps.night.outputs.fixed-bugs }}
        run: |
          gh label create ballotproof 2>/dev/null || true # a label that exists stays as it is
          issues=$(gh issue list --label ballotproof --state all --limit 1000 --json number,title,state)
          issue() { jq -r --arg start "[$1] " 'map(select(.title | startswith($start)))[0] // empty | "\(.number) \(.state)"' <<<"$issues"; }
          jq -r '.[] | "\(.id) \(.sentence[:200])"' <<<"$OPEN" | while read -r id sentence; do
            read -r number state <<<"$(issue "$id")"
            if [ -z "$number" ]; then
              gh issue create --label ballotproof --title "[$id] $sentence" --body "The report and the commands are in $JOB"
            elif [ "$state" = CLOSED ]; then
              gh issue reopen "$number" --comment "This bug is open in $JOB"
            fi
          done
          for id in $(jq -r '.[].id' <<<"$FIXED"); do
            read -r number state <<<"$(issue "$id")"
            if [ "$state" = OPEN ]; then gh issue close "$number" --comment "This bug is fixed, as $JOB shows."; fi
          done
