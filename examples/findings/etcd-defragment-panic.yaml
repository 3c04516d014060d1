# A member dereferences a nil transaction after its disk was full in a defragmentation.
#
# Steps:
#   1. Let the disk be full at the next write of a defragmentation.
#   2. Start a defragmentation.
#   Each run repeats this 3 times.
# Code:
#   the write in defragdb
#
# Run this file with "npx ballotproof retest FILE". It fails until the bug is fixed.

system: etcd
set: { version: 3.4.23 }
workload: register
options: { nodes: 1, rate: 10 }
steps:
  - { fault: enospc, at: write within defragdb, background: true }
  - { fault: defragment, for: 4s }
rounds: 3
