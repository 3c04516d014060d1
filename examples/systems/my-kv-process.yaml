process: exec python3 my-kv/server.py {node} {port} {nodes} {data}
register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
  cas: PUT /kv/{key}?prev={from} {to}
