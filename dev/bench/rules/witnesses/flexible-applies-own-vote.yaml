# Stale read on n2: r1000000 was 1, although the write of 2 had been acknowledged 601 ms earlier.
system: ../../../../examples/systems/flexible-paxos.yaml
workload: register
options: { quorums: 3/2/2, rate: 10 }
leader: n2
scene:
  - { write: n2 }
  - { cut-off: n3 }
  - { lead: n3, waves: [ n1 ] }
  - { read: n3, waves: [ nobody ], stops: true }
  - { kill: n1 }
  - { write: n2, waves: [ n1 ] }
  - { resume: n3, waves: [ n1 ], stops: true }
  - { read: n2, waves: [ n3 ] }
  - { read: n2 n3 }
rounds: 24
failure: Lost or stale data
failed: 1 of 1 runs
