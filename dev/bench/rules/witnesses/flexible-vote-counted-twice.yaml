# Stale read on n1: r1000003 was null, although the write of 1 had been acknowledged 10.3 s earlier.
system: ../../../../examples/systems/flexible-paxos.yaml
workload: register
options: { quorums: 3/1/3, rate: 10 }
leader: n3
scene:
  - { read: n3, waves: [ n2 n1 ] }
  - { alone: n2 }
  - { lead: n2, waves: [ nobody ] }
  - { write: n2, waves: [ { to: n1 n3, failing: n3 } ] }
  - { alone: n3 }
  - { lead: n3, waves: [ nobody ] }
  - { read: n3, waves: [ n1 n2 ] }
  - { alone: n1 }
  - { lead: n1, waves: [ nobody ] }
  - { read: n1, waves: [ n3 n2 ] }
  - { read: n3 n2 n1 }
rounds: 24
failure: Lost or stale data
failed: 1 of 1 runs
