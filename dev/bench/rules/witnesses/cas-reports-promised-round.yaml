# Lost write: n3 reports its empty register with the round of its last promise, which is higher than the round of the write.
system: ../../../../examples/systems/cas-paxos.yaml
workload: register
options: { quorums: 3/2/2, rate: 10 }
scene:
  - { write: n1, waves: [ n2 ] }
  - { read: n3, waves: [ nobody ], stops: true }
  - { read: n3, waves: [ n2 ] }
rounds: 12
failure: Lost or stale data
