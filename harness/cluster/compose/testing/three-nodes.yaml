compose: docker-compose.yml
services: [node1, node2, node3]
needs: majority
ready: GET /health
register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
  cas: PUT /kv/{key}?from={from} {to}
fail: [503]
