# A member dereferences a nil transaction after its disk was full in a defragmentation.
system: etcd
set: { version: 3.4.23 }
workload: register
options: { nodes: 1, rate: 10 }
steps:
  - { fault: enospc, at: write within defragdb, background: true }
  - { fault: defragment, for: 4s }
rounds: 3
