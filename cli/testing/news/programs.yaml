dockerfile: .
settings: { bug: none }
roles:
  hub: { process: "exec python3 -S news.py hub {port} {port:news}", ports: { news: 7001 } }
  api: { after: hub, clients: true, process: "exec python3 -S news.py api {port} {hub} {hub:news} {bug}" }
promisesRecovery: true
startSeconds: 10
alarms: [PANIC]
operations: { ask: GET /news }
eventually: { command: "true", within: 1 }
