process: exec python3 cached-kv/server.py {node} {port} {nodes} {data} {fallback}
settings: { fallback: cache }
register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
