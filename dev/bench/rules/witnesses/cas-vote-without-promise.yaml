# Lost write: n3 misses the request for a promise while it restarts, votes for the write, and then votes in the lower round of n1.
system: ../../../../examples/systems/cas-paxos.yaml
workload: register
options: { quorums: 3/2/2, rate: 10 }
scene:
  - { read: n1, waves: [ { to: nobody, unheard: n2 } ], stops: true }
  - { write: n2, waves: [ nobody ], stops: true }
  - { kill: n3 }
  - { resume: n1, waves: [ { to: nobody, late: n2 } ], stops: true }
  - { resume: n2, waves: [ n1, n3 ] }
  - { resume: n1, waves: [ n3 ] }
  - { read: n3, waves: [ n1 ] }
rounds: 12
failure: Lost or stale data
