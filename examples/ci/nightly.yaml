# A night of 30 minutes for your own system. Replace my-kv-process.yaml by your definition, and cached-kv.yaml by a build of your system
# with a known bug. Paths are relative to the folder in which the night runs; this suite works in examples/systems.
time-limit: 30m

# Broken on purpose. If one of these passes, the night proves nothing.
controls:
  - hunt --system cached-kv.yaml --environment sim --no-explain --time-limit 2m

tests:
  - command: hunt --system my-kv-process.yaml --environment sim --time-limit 5m
    weight: 4
  # Real processes show races that the simulator cannot see.
  - run register --system my-kv-process.yaml --environment process --nemesis kill,pause --time-limit 60

# Findings that somebody takes care of. They are shown, and make a night red again after "until".
known: []
