# A follower's sync thread dies of a null pointer if the leader hangs up during a sync.
#
# Steps:
#   1. Stall the syncs of n1 for 4 s.
#   Each run repeats this 2 times.
#
# Run this file with "npx ballotproof retest FILE". It fails until the bug is fixed.

system: zookeeper
set: { version: 3.8.0, sync: write }
workload: register
options: { nemesis-interval: 8, rate: 10 }
windows: true
steps:
  # n1 is rarely the first leader. A leader drops a follower that acknowledges nothing for 2 s.
  - stall:sync@n1
rounds: 2
