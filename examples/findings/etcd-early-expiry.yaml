# A leader that is stuck in a sync revokes leases which its successor has renewed.
system: etcd
set: { version: 3.4.23 }
workload: leases
options: { nemesis-interval: 20, rate: 10 }
windows: true
steps: [stall:sync@leader]
rounds: 2
