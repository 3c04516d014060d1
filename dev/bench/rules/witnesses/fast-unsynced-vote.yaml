# Stale read on n1: r1000000 was null, although the write of 1 had been acknowledged 4.4 s earlier.
system: ../../../../examples/systems/fast-paxos.yaml
workload: register
options: { quorums: 3/2/2/3, rate: 10 }
leader: n3
scene:
  - { write: n3 }
  - { write: n2, via: n3, waves: [ n1 ] }
  - { power: n1 n3 }
  - { alone: n1 }
  - { lead: n1, waves: [ n3 ] }
  - { read: n1, waves: [ n3 ] }
  - { read: n1, waves: [ n2 ] }
  - { read: n2 n3 n1 }
rounds: 24
failure: Lost or stale data
failed: 1 of 1 runs
