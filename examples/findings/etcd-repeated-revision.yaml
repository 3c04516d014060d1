# A revision is given out again after a crash in a compaction that ends at a delete.
system: etcd
set: { version: 3.4.23, compaction-batch: 1 }
workload: ranges
options: { nodes: 1, omit: compact, rate: 2 }
steps:
  - { fault: crash-after, at: sync within scheduleCompaction, nth: 2, background: true, for: 100ms }
  - { fault: compact, for: 4s }
rounds: 40
