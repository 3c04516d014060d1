# Stale read on n3 or on n1: r1000001 was 3 in one read and 4 in another, although each read began after the other value had been written.
system: ../../../../examples/systems/cas-paxos.yaml
workload: register
options: { quorums: 3/2/2, rate: 10 }
scene:
  - { write: n2, waves: [ nobody ], stops: true }
  - { write: n1, waves: [ { to: nobody, unheard: n3 } ], stops: true }
  - { write: n2, waves: [ n3, nobody ], stops: true }
  - { write: n3, waves: [ n1, nobody ], stops: true }
  - { read: n1, waves: [ n3 ] }
  - { read: n1, waves: [ n2 ] }
  - { read: n2 }
rounds: 24
failure: Lost or stale data
failed: 1 of 1 runs
