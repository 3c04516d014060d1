# .github/workflows/hunt.yml
name: hunt
on: pull_request
jobs:
  hunt:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2
      # GitHub tests a merge commit. Its first parent is the target branch without this change.
      # In a container, the checkout belongs to another user, and Git needs the setting.
      - run: git -c safe.directory='*' worktree add --detach baseline HEAD^1
      # Build your system here and in "baseline", if it needs a build.
      - uses: OWNER/ballotproof@main
        with:
          command: hunt --system my-kv-process.yaml --baseline baseline/my-kv-process.yaml --environment sim --time-limit 5m
