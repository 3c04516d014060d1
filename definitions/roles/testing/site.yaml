settings: { path: deep, failed_restarts: "0" }
roles:
  db: { process: "python3 -S stack.py db {port} {data}" }
  web: { after: db, process: "python3 -S stack.py site {port} {db}", clients: true }
  worker:
    after: db
    restart: always
    process: |
      n=0; [ ! -f {data}/starts ] || read n <{data}/starts
      echo $((n + 1)) >{data}/starts
      if [ $n -gt 0 ] && [ $n -le {failed_restarts} ]; then echo another worker has the lock; exit 1; fi
      exec python3 -S stack.py worker {db}
promisesRecovery: true
operations:
  probe: { request: "GET /{path}", read: true, statusBelow: 500 }
