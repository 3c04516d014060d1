# Stale read on n1: r1000000 was null, although the write of 1 had been acknowledged 4.5 s earlier.
system: ../../../../examples/systems/flexible-paxos.yaml
workload: register
options: { quorums: 5/3/3, rate: 10 }
leader: n3
scene:
  - { cut-off: n2 }
  - { lead: n2, waves: [ n4 n5 ] }
  - { read: n2, waves: [ n4 ], stops: true }
  - { write: n3, waves: [ n1 n5 ] }
  - { alone: n1 }
  - { lead: n1, waves: [ n4 n2 ] }
  - { read: n1, waves: [ n4 n2 ] }
  - { read: n2 n3 n1 }
rounds: 8
failure: Lost or stale data
failed: 1 of 1 runs
