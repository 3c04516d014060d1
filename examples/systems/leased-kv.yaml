dockerfile: ./leased-kv
command: exec python3 /server.py {node} 0.0.0.0 {port} {nodes} /data {clock}
process: exec python3 leased-kv/server.py {node} 127.0.0.1 {port} {nodes} {data} {clock}
port: 8080
data: [/data]
settings: { clock: wall }
register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
