# A start of the worker fails while its lock is younger than `lock_seconds`.
settings: { path: deep, lock_seconds: "0" }
roles:
  db: { process: "python3 -S stack.py db {port} {data}" }
  web: { after: db, process: "python3 -S stack.py site {port} {db}", clients: true }
  worker: { after: db, process: "python3 -S stack.py locking {db} {data} {lock_seconds}", restart: always }
promisesRecovery: true
operations:
  probe: { request: "GET /{path}", read: true, statusBelow: 500 }
