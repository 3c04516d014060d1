settings: { bug: none, bin: /usr/lib/postgresql/*/bin }
environment: { DATABASE_URL: "postgres://app@{db}/postgres" }
roles:
  db:
    once: "{bin}/initdb -D {data} -U app --wal-segsize 1"
    process: exec {bin}/postgres -D {data} -p {port} -k '' -c shared_buffers=8MB
    prepare: "{bin}/psql $DATABASE_URL -1 -v ON_ERROR_STOP=1 -f payouts/schema.sql"
  api: { after: db, process: "exec python3 payouts/api.py {port}", ready: GET /health, clients: true }
  worker: { after: db, process: "exec python3 payouts/worker.py {bug}", restart: always }
load: { rate: "10" }
operations: { order: "POST /payouts/{unique}" }
eventually: python3 payouts/check.py {db} {history}
