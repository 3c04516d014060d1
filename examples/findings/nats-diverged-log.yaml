# A leader that was cut off keeps a message that the others replaced, and the replicas differ for
# good.
#
# Steps:
#   1. Cut the leader off from the rest for 15 s.
#   Each run repeats this 4 times.
#
# Run this file with "npx ballotproof retest FILE". It fails until the bug is fixed.

system: nats
set: { version: 2.9.10 }
workload: set
options: { nemesis-interval: 30, rate: 5 }
windows: true
steps: [partition:isolate@leader]
rounds: 4
