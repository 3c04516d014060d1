compose: compose.yaml
roles:
  db: {}
  api: { clients: true }
  worker: { restart: always }
register:
  read: GET /{key}
  write: PUT /{key}/{value}
