# A leader that is stuck in a sync revokes leases which its successor has renewed.
#
# Steps:
#   1. Stall the syncs of the leader for 10 s, while clients renew their leases.
#   Each run repeats this 2 times.
#
# Run this file with "npx ballotproof retest FILE". It fails until the bug is fixed.

system: etcd
set: { version: 3.4.23 }
workload: leases
options: { nemesis-interval: 20, rate: 10 }
windows: true
steps: [stall:sync@leader]
rounds: 2
