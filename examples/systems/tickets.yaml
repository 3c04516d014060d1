process: exec python3 tickets/server.py {port} {data} {bug}
nodes: 1
settings: { bug: none }
load: { rate: "10" }
operations: { buy: "POST /buy/{unique}" }
eventually: { command: "python3 tickets/check.py {address}:{port} {history}", within: 5 }
