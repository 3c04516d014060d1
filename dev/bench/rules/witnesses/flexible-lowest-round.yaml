# Stale read on n4: r1000000 was 1, although the write of 2 had been acknowledged 4.1 s earlier.
system: ../../../../examples/systems/flexible-paxos.yaml
workload: register
options: { quorums: 5/3/3, rate: 10 }
leader: n3
scene:
  - { write: n3 }
  - { cut-off: n2 }
  - { write: n3, waves: [ n5 ], stops: true }
  - { lead: n2, waves: [ n4 n1 ] }
  - { read: n2, waves: [ nobody ], stops: true }
  - { resume: n3, waves: [ n5 n4 ] }
  - { alone: n4 }
  - { lead: n4, waves: [ n2 n1 ] }
  - { read: n4, waves: [ n2 n1 ] }
  - { read: n2 n3 n4 }
rounds: 8
failure: Lost or stale data
failed: 1 of 1 runs
