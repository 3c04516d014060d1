# After interrupted elections, two of three nodes elect no leader for as long as the third is away.
#
# Steps:
#   1. Kill a node just after it has synced its metadata. Start it again later.
#   2. Cut the leader off from the rest.
#   3. As soon as there is a new leader, cut that one off instead.
#   Each run repeats this 8 times.
#
# Run this file with "npx ballotproof retest FILE". It fails until the bug is fixed.

system: dqlite
set: { version: 1.18.7 }
workload: register
options: { nemesis-interval: 6, link-delay: 100, rate: 1, op-timeout: 12 }
steps:
  # The files of the metadata hold the term and the vote.
  - { fault: crash-after@all, at: "sync of data/*:*/metadata*", background: true, strikeWithin: 48s, for: 350ms }
  - { fault: partition:isolate@leader, writes: 2, for: 42s, untilStep: 3 }
  - { fault: partition:isolate@leader, when: leader-change, for: 42s, untilWrites: 1 }
