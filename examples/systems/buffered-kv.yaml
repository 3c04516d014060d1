process: exec buffered-kv/server {port} {unlock}
nodes: 1
settings: { unlock: early } # or late
register:
  read: GET /{key}
  write: PUT /{key}/{value}
