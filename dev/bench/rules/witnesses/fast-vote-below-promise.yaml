# Stale read on n1: r1000000 was null, although the write of 1 had been acknowledged 4.1 s earlier.
system: ../../../../examples/systems/fast-paxos.yaml
workload: register
options: { quorums: 3/2/2/3, rate: 10 }
leader: n3
scene:
  - { cut-off: n2 }
  - { read: n1, waves: [ nobody ], stops: true }
  - { lead: n2, waves: [ { to: n3, late: n3 } ] }
  - { write: n2, waves: [ { to: n3, late: n3 } ] }
  - { alone: n1 }
  - { lead: n1, waves: [ { to: n3, late: n3 } ] }
  - { read: n1, waves: [ { to: n3, late: n3 } ] }
  - { read: n1 n2 }
rounds: 24
failure: Lost or stale data
failed: 1 of 1 runs
