settings: { state: first, bug: none }
roles:
  api: { after: db, process: "exec python3 -S replicas.py api {port} {db} {state} {bug}", clients: true }
  db:
    count: 3
    process: exec python3 -S replicas.py db {port} {peers} {state} {bug}
    ready: GET /
    members: { remove: "POST /remove?{other}", add: "POST /add?{other}", join: { state: joins } }
register: { read: "GET /{key}", write: "PUT /{key}?{value}" }
