compose: ./docker-compose.yml
services: [node1, node2, node3]
register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
