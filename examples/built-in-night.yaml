# A night of 15 minutes on two cores, with the built-in node and etcd. ci/nightly.yaml is a suite for your own system.
time-limit: 15m

# Broken on purpose. If one of these passes, the night proves nothing.
controls:
  - run register --environment sim --reads local --nemesis partition --time-limit 15

tests:
  - command: run {workload} --environment {environment} --time-limit 30
    workload: [register, append]
    environment: [sim, process]
  - run register --environment docker --nemesis partition+kill,link,restart --time-limit 45
  - run register --system etcd --nemesis partition,kill,pause --time-limit 45
  - command: hunt --seeds 2000
    weight: 2

# Findings that somebody takes care of. They are shown, and make a night red again after "until".
known: []
