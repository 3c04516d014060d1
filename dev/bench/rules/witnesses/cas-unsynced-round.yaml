# Lost write: n2 uses the round of its read again after a power failure, so the last read cannot tell which vote is newer.
system: ../../../../examples/systems/cas-paxos.yaml
workload: register
options: { quorums: 3/2/2, rate: 10 }
scene:
  - { read: n2, waves: [ n1 ] }
  - { power: n2 }
  - { write: n2, waves: [ n3 ] }
  - { read: n1, waves: [ n3 ] }
rounds: 12
failure: Lost or stale data
