# A watch that starts at the revision of a compaction misses the delete at that revision.
system: etcd
set: { version: 3.4.23, deletes: yes }
workload: watch
options: { nemesis-interval: 3, concurrency: 2, rate: 30 }
windows: true
steps: [compact]
rounds: 10
