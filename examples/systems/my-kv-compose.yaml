compose: ./docker-compose.yml
reachesOutside: false
services: [node1, node2, node3]
register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
