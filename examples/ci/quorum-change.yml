# .github/workflows/quorum-change.yml: examines pull requests that change quorums.json. Make the job "certify" a required check. It also passes
# if the quorums stay the same, which a filter for paths would leave pending.
name: quorum change
on: pull_request
jobs:
  certify:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2 # the first parent is the target branch
      - id: quorums
        run: |
          git() { command git -c safe.directory='*' "$@"; } # in a container, the checkout belongs to another user
          if git diff --quiet HEAD^1 HEAD -- quorums.json; then exit 0; fi
          echo changed=yes >> "$GITHUB_OUTPUT"
          if git show HEAD^1:quorums.json > quorums-today.json; then echo 'today=--today quorums-today.json' >> "$GITHUB_OUTPUT"; fi
      # A merge is one rolling restart. This refuses a change that is safe only in several steps: make one pull request for each.
      # Without an earlier quorums.json, the "quorums" of my-paxos.yaml are today's.
      - if: steps.quorums.outputs.changed
        uses: OWNER/ballotproof@main
        with:
          name: one-restart
          command: quorum check quorums.json ${{ steps.quorums.outputs.today }} --system my-paxos.yaml
      # my-paxos.yaml defines your nodes (docs/rollouts.md in Ballotproof). --require-contested-pick fails the job if it loses its "claims".
      # Status 1 is an objection. Status 2, not enough evidence, stops the merge too: nobody has shown that the change is harmless. Raise the
      # time limit, or let a person decide who has read the page.
      - if: steps.quorums.outputs.changed
        uses: OWNER/ballotproof@main
        with:
          command: quorum certify quorums.json ${{ steps.quorums.outputs.today }} --system my-paxos.yaml --require-contested-pick --time-limit 20m
