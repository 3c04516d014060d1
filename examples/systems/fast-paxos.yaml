dockerfile: ./fast-paxos
command: >-
  exec python3 /server.py --node {node} --host 0.0.0.0 --port {port} --peer-port {port:peer} --nodes {nodes:peer}
  --quorums {quorums} --data /data
process: >-
  exec python3 fast-paxos/server.py --node {node} --host 127.0.0.1 --port {port} --peer-port {port:peer} --nodes {nodes:peer}
  --quorums {quorums} --data {data}
port: 8080
ports: { peer: 7000 }
data: [/data]
quorums: 5/3/3/4
claims: log
changeQuorums: rolling-restart
leader: GET /status -> leads
register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
  cas: PUT /kv/{key}?prev={from} {to}
