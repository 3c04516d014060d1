# A server dies of a segmentation fault if it is told to compact while it joins the cluster.
#
# Steps:
#   1. Cut n3 off from the rest, replace it by a new member, and tell it to compact.
#
# Run this file with "npx ballotproof retest FILE". It fails until the bug is fixed.

system: ovsdb
set: { version: 4.0.0 }
workload: register
options: { nemesis-interval: 30, rate: 1 }
windows: true
steps:
  # The compaction comes when the new member is ready, or after 10 s. The partition keeps it from joining until then.
  - partition:isolate@n3+replace-member:dead@n3+compact@n3
rounds: 1
