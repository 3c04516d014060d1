# A short nightly run of a store with a bug. Start it in the root of the checkout.
time-limit: 1m
tests:
  - run register --system examples/systems/cached-kv.yaml --environment sim --nemesis partition:isolate@n1 --nemesis-interval 4 --time-limit 12 --rate 20
