# Not linearizable: no order of the operations on r1000000 explains their results.
system: ../../../../examples/systems/flexible-paxos.yaml
workload: register
options: { quorums: 3/2/2, rate: 10 }
leader: n3
scene:
  - { write: n3 }
  - { cut-off: n2 }
  - { lead: n2, waves: [ n1 ] }
  - { cas: n2, waves: [ nobody ], stops: true }
  - { power: n1 }
  - { write: n3, waves: [ n1 ] }
  - { resume: n2, waves: [ n1 ] }
  - { read: n3, waves: [ n1 ] }
  - { read: n3 n2 }
rounds: 24
failure: Lost or stale data
failed: 1 of 1 runs
