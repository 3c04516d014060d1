nodes: 1
process: exec python3 log-store.py {port} {data} {bug}
settings: { bug: none }
log:
  send: POST /{key}/messages {value} -> offset
  poll: GET /{key}/messages?from={from} -> messages
  offset: at
  value: text
  commit: PUT /{key}/commit {offset}
  committed: GET /{key}/commit -> offset
