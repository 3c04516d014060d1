dockerfile: ./my-kv
command: exec python3 /server.py {node} {port} {nodes}
process: exec python3 my-kv/server.py {node} {port} {nodes} {data}
port: 8080
client: python3 workloads-client.py {address} {port}
workloads: [register, set, bank, counter, unique-ids, monotonic]
