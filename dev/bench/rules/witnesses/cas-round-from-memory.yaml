# Stale read on n3: r1000001 was null, although the write of 1 had been acknowledged 6 ms earlier.
system: ../../../../examples/systems/cas-paxos.yaml
workload: register
options: { quorums: 3/2/2, rate: 10 }
scene:
  - { power: n2 }
  - { read: n2, waves: [ n1 ] }
  - { power: n2 }
  - { write: n2, waves: [ n3 ] }
  - { read: n1, waves: [ n3 ] }
  - { read: n1, waves: [ n3 ] }
  - { read: n1 }
rounds: 24
failure: Lost or stale data
failed: 1 of 1 runs
