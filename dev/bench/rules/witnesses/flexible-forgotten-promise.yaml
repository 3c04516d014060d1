# Stale read on n1: r1000000 was 1, although the write of 2 had been acknowledged 639 ms earlier.
system: ../../../../examples/systems/flexible-paxos.yaml
workload: register
options: { quorums: 5/3/3, rate: 10 }
leader: n3
scene:
  - { write: n3 }
  - { cut-off: n1 }
  - { lead: n1, waves: [ n2 n4 ] }
  - { read: n1, waves: [ nobody ], stops: true }
  - { power: n4 }
  - { write: n3, waves: [ n4 n5 ] }
  - { resume: n1, waves: [ n2 n5 ], stops: true }
  - { read: n3, waves: [ n2 n1 ] }
  - { read: n3 n1 }
rounds: 8
failure: Lost or stale data
failed: 1 of 1 runs
