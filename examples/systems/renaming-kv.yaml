process: exec python3 renaming-kv/server.py 127.0.0.1 {port} {data} {order}
nodes: 1
settings: { order: rename-first } # or sync-first
register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
