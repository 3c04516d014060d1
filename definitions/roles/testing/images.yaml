dockerfile: .
roles:
  db: { process: "python3 -S stack.py db {port} {data}" }
  api: { after: db, process: "python3 -S stack.py api {port} {db}", clients: true }
  worker:
    after: db
    # Only its own image has this program.
    packages: [busybox-static]
    command: bash -c 'echo GET /job >/dev/tcp/{db:host}/{db:port}' && busybox sleep 3
    restart: always
register:
  read: GET /{key}
  write: PUT /{key}/{value}
