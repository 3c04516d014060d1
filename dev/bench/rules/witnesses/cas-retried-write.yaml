# Stale read: n1 writes its value again after a read has found it and another write has replaced it.
system: ../../../../examples/systems/cas-paxos.yaml
workload: register
options: { quorums: 3/2/2, rate: 10 }
scene:
  - { write: n1, waves: [ n2, nobody ], stops: true }
  - { read: n2, waves: [ n1 ] }
  - { write: n2, waves: [ n3 ] }
  - { resume: n1, waves: [ n3 ] }
  - { read: n1 }
rounds: 12
failure: Lost or stale data
