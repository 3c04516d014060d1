# A transaction that reads a compacted revision is refused, but the other members apply its writes.
system: etcd
set: { version: 3.5.30, old-reads: yes }
workload: ranges
options: { rate: 30, time-limit: 10 }
steps: []
