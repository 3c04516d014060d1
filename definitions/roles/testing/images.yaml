dockerfile: .
roles:
  db: { process: "python3 -S stack.py db {port} {data}" }
  api: { after: db, process: "python3 -S stack.py api {port} {db}", clients: true }
  # Only its own image has this program.
  worker: { after: db, packages: [busybox-static], command: "busybox wget -qO- -T1 {db}/job && sleep 2; exit 3", restart: always }
register:
  read: GET /{key}
  write: PUT /{key}/{value}
