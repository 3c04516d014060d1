settings: { worker_is: python3 -S stack.py worker, rounds: "1000000" }
roles:
  db: { process: "python3 -S stack.py db {port} {data}", leader: GET /role -> leads, term: GET /role -> term }
  api: { after: db, process: "python3 -S stack.py api {port} {db}", clients: true }
  worker: { after: db, process: "{worker_is} {db} {rounds}", restart: always }
register:
  read: GET /{key}
  write: PUT /{key}/{value}
