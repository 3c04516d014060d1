# Stale read on n1: r1000000 was 1, although the write of 2 had been acknowledged 4.4 s earlier.
system: ../../../../examples/systems/fast-paxos.yaml
workload: register
options: { quorums: 5/3/3/4, rate: 10 }
leader: n4
scene:
  - { write: n4 }
  - { write: n5, waves: [ n3 ], stops: true }
  - { cas: n1, waves: [ nobody ], stops: true }
  - { resume: n5, via: n4, waves: [ { to: n2 n3, failing: n3 } ] }
  - { alone: n1 }
  - { lead: n1, waves: [ n3 n2 ] }
  - { read: n1, waves: [ n3 n2 ] }
  - { read: n1 n5 n4 }
rounds: 8
failure: Lost or stale data
failed: 1 of 1 runs
