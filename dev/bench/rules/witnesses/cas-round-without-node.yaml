# Lost write: n1 and n3 use the same round, so the last read cannot tell which vote is newer.
system: ../../../../examples/systems/cas-paxos.yaml
workload: register
options: { quorums: 3/2/2, rate: 10 }
scene:
  - { read: n1, waves: [ n2 ] }
  - { write: n3, waves: [ n2 ] }
  - { read: n1, waves: [ n2 ] }
rounds: 12
failure: Lost or stale data
