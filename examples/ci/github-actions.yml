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
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - run: npm ci
      # Earlier nights tell what is new.
      - uses: actions/cache/restore@v4
        with:
          path: store/nights
          key: nights-${{ matrix.part }}-${{ github.run_id }}
          restore-keys: nights-${{ matrix.part }}-
      - run: sudo -E env "PATH=$PATH" npx ballotproof nightly nightly.yaml --shard ${{ matrix.part }}/2
      - if: always()
        run: sudo chown -R "$USER" store && cat "$(ls -d store/nights/*/ | tail -n 1)summary.md" >> "$GITHUB_STEP_SUMMARY"
      - if: always()
        uses: actions/cache/save@v4
        with:
          path: store/nights
          key: nights-${{ matrix.part }}-${{ github.run_id }}
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: night-${{ matrix.part }}
          path: store
