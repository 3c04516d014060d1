# A watch that starts at the revision of a compaction misses the delete at that revision.
#
# Steps:
#   1. Compact the store, while clients delete keys and start watches.
#   Each run repeats this 10 times.
#
# Run this file with "npx ballotproof retest FILE". It fails until the bug is fixed.

system: etcd
set: { version: 3.4.23, deletes: yes }
workload: watch
options: { nemesis-interval: 3, concurrency: 2, rate: 30 }
windows: true
steps: [compact]
rounds: 10
