# Stale read: n3 has missed the second write, and answers from its own vote.
system: ../../../../examples/systems/cas-paxos.yaml
workload: register
options: { quorums: 3/2/2, rate: 10 }
scene:
  - { write: n3, waves: [ n2 ] }
  - { write: n1, waves: [ n2 ] }
  - { read: n3, waves: [ n2 ] }
rounds: 12
failure: Lost or stale data
