# A transaction that reads a compacted revision is refused, but the other members apply its writes.
#
# Steps:
#   Run the workload, with reads of old revisions. It needs no fault.
#
# Run this file with "npx ballotproof retest FILE". It fails until the bug is fixed.

system: etcd
set: { version: 3.5.30, old-reads: yes }
workload: ranges
options: { rate: 30, time-limit: 10 }
steps: []
