process: exec ./registers {index} {port} {port:peer} {data} {nodes:peer} {phase1} {classic} {bug}
ports: { peer: 7000 }
settings: { bug: none }
quorums: 5/3/3
quorumModel: { rounds: owned, settable: sizes }
changeQuorums: rolling-restart
ready: GET /status
fail: [503]
register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
