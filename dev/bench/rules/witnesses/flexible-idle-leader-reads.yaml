# Stale read on n3: r1000000 was 1, although the write of 2 had been acknowledged 7 ms earlier.
system: ../../../../examples/systems/flexible-paxos.yaml
workload: register
options: { quorums: 5/4/2, rate: 10 }
leader: n2
scene:
  - { write: n2 }
  - { cut-off: n3 }
  - { lead: n3, waves: [ { to: n4 n1 n5, twice: true } ] }
  - { write: n3, waves: [ { to: n4 n1 n5, twice: true } ] }
  - { read: n2, waves: [ { to: n5 n1 n4, twice: true } ] }
  - { read: n2, waves: [ { to: n5 n1 n4, twice: true } ] }
  - { read: n3 n2 }
rounds: 24
failure: Lost or stale data
failed: 1 of 1 runs
