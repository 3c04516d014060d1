# A definition for `npm run bench -- run`. Its server does almost nothing, so a run measures the harness with its HTTP clients.
nodes: 1
process: exec node http-server.mjs {port}
register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
