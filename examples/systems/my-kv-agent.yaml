dockerfile: ./my-kv
command: exec python3 /server.py {node} {port} {nodes}
processes:
  agent: while sleep 1; do wc -l /data.log; done
port: 8080
register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
