# Stale read on n2: r1000000 was 1, although the write of 2 had been acknowledged 4.1 s earlier.
system: ../../../../examples/systems/fast-paxos.yaml
workload: register
options: { quorums: 3/2/2/3, rate: 10 }
leader: n3
scene:
  - { write: n3 }
  - { read: n2, waves: [ nobody ], stops: true }
  - { write: n3, waves: [ { to: n1 n2, late: n1 } ] }
  - { alone: n2 }
  - { lead: n2, waves: [ n1 ] }
  - { read: n2, waves: [ { to: n1, late: n1 } ] }
  - { read: n2 n3 }
rounds: 24
failure: Lost or stale data
failed: 1 of 1 runs
