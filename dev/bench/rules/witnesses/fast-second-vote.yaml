# A read takes the instance of a write, and its late proposal replaces a vote for that write.
system: ../../../../examples/systems/fast-paxos.yaml
workload: register
options: { quorums: 3/3/1/2, rate: 10 }
leader: n1
scene:
  - { write: n1 }
  - { read: n3, waves: [ nobody ], stops: true }
  - { write: n1, waves: [ n2 ] }
  - { resume: n3, waves: [ n2 ], stops: true }
  - { kill: n1 }
  - { alone: n3 }
  - { lead: n3, waves: [ n2 n1 ] }
  - { read: n3, waves: [ n2 ] }
rounds: 12
failure: Lost or stale data
