time-limit: 5m
tests:
  - run register --system my-kv.yaml --environment sim --nemesis power --nemesis-interval 2 --rate 20 --time-limit 4 --set mode=lazy
