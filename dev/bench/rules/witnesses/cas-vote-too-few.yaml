# Lost write: r1000000 was 1 in every final read, although the write of 2 had been acknowledged 2.0 s earlier.
system: ../../../../examples/systems/cas-paxos.yaml
workload: register
options: { quorums: 3/2/2, rate: 10 }
scene:
  - { write: n2 }
  - { read: n1, waves: [ { to: n3, unheard: n2 } ] }
  - { write: n2, waves: [ { to: n3, late: n3 n1 } ] }
  - { read: n1, waves: [ { to: n3, late: n3 }, n3 ] }
rounds: 24
failure: Lost or stale data
failed: 1 of 1 runs
