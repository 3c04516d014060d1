containers: com.docker.compose.project=my-kv-demo
services: [node1, node2, node3]
register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
