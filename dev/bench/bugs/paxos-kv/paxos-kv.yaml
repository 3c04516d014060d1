# Build with: go build
process: exec ./paxos-kv {index} {port} {port:peer} {data} {nodes:peer}
ports: { peer: 7000 }
needs: majority
promisesRecovery: true
ready: GET /status
leader: GET /status -> leads
notLeader: [503]
fail: [400, 503]
register:
  read: GET /registers/{key}
  write: PUT /registers/{key} {value}
  cas: PUT /registers/{key}?from={from} {to}
hunt: { faults: [power, crash, delay, clock] }
