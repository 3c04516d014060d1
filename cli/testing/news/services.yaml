compose: compose.yaml
roles:
  hub: {}
  api: { clients: true }
promisesRecovery: true
startSeconds: 10
alarms: [PANIC]
operations: { ask: GET /news }
eventually: { command: "true", within: 1 }
