# Stale read on n3 or on n5: r1000000 was 1 in one read and 2 in another, although each read began after the other value had been written.
system: ../../../../examples/systems/fast-paxos.yaml
workload: register
options: { quorums: 5/3/3/4, rate: 10 }
leader: n4
scene:
  - { cut-off: n5 }
  - { write: n4, waves: [ { to: nobody, unheard: n2 n3 } ], stops: true }
  - { lead: n5, waves: [ { to: n1 n3, late: n1 n2 n3 } ] }
  - { write: n5, waves: [ nobody ], stops: true }
  - { resume: n4, waves: [ n2 n1 n3 ] }
  - { resume: n5, waves: [ n2 n3 ] }
  - { read: n4, waves: [ { to: n1 n2 n3, late: n3 n2 n1 } ] }
  - { read: n4 n5 }
rounds: 8
failure: Lost or stale data
failed: 1 of 1 runs
