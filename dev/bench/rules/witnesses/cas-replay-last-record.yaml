# Lost write: r1000000 was null in every final read, although the write of 1 had been acknowledged 2.1 s earlier.
system: ../../../../examples/systems/cas-paxos.yaml
workload: register
options: { quorums: 3/2/2, rate: 10 }
scene:
  - { write: n3 }
  - { write: n3, waves: [ { to: n1, failing: n1 } ], stops: true }
  - { resume: n3, waves: [ { to: n2, failing: n2 } ] }
  - { read: n1, waves: [ n2 ] }
rounds: 12
failure: Lost or stale data
failed: 3 of 3 runs
