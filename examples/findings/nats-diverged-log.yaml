# A leader that was cut off keeps a message that the others replaced, and the replicas differ for good.
system: nats
set: { version: 2.9.10 }
workload: set
options: { nemesis-interval: 30, rate: 5 }
windows: true
steps: [partition:isolate@leader]
rounds: 4
