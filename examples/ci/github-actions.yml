# .github/workflows/nightly.yml
name: nightly
on:
  schedule:
    - cron: '0 2 * * *'
  workflow_dispatch:
jobs:
  night:
    runs-on: ubuntu-latest
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - run: npm ci
      # Earlier nights tell what is new. Only their summary.json is kept, so a summary.md is always tonight's.
      - uses: actions/cache/restore@v6
        with:
          path: |
            store/nights/*/summary.json
            store/memory
          key: nights-${{ matrix.part }}-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: nights-${{ matrix.part }}-
      # With "--no", npx never downloads a package of this name.
      - run: sudo -E env "PATH=$PATH" npx --no ballotproof nightly nightly.yaml --shard ${{ matrix.part }}/2
      - if: always()
        run: |
          if [ -d store ]; then sudo chown -R "$USER" store; fi
          { cat store/nights/*/summary.md || echo 'The night did not finish. See the log of this job.'; } >> "$GITHUB_STEP_SUMMARY"
      - if: always()
        uses: actions/cache/save@v6
        with:
          path: |
            store/nights/*/summary.json
            store/memory
          key: nights-${{ matrix.part }}-${{ github.run_id }}-${{ github.run_attempt }}
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: night-${{ matrix.part }}
          path: store
