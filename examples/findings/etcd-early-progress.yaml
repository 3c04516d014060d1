# A notice of progress overtakes events that its stream still has to send.
system: etcd
set: { version: 3.4.23, progress: yes }
workload: watch
options: { rate: 20, time-limit: 10 }
steps: []
