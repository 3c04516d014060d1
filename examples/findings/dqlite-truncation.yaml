# A node that is killed while it truncates its log never starts again.
#
# Steps:
#   1. Cut the leader off from the rest, until the others have acknowledged a write.
#   2. Kill the same node just before it removes a file. Then start it again.
#   Each run repeats this 4 times.
#
# Run this file with "npx ballotproof retest FILE". It fails until the bug is fixed.

system: dqlite
set: { version: 1.18.7 }
workload: register
options: { nemesis-interval: 5, link-delay: 30, rate: 1, op-timeout: 12 }
steps:
  # A leader that was cut off has entries which its successor replaces.
  - { fault: partition:isolate@leader, writes: 2, for: 35s, untilWrites: 1 }
  # It dies before it removes the old segment.
  # "same" is the leader of step 1.
  - { fault: crash-before@same, at: "unlink of data/*:*/*", strikeWithin: 40s, for: 1s }
rounds: 4
failure: crash Error start node raft_start io unexpected closed segment first index should have been
failed: 5 of 5 runs
