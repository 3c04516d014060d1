# Three nodes of the store in my-kv. The variable BASE replaces the base image of its Dockerfile.
x-node: &node
  build: { context: ./my-kv, args: [BASE] }
  expose: ['8080']
  init: true

services:
  node1:
    <<: *node
    command: python3 /server.py node1 8080 node1:8080,node2:8080,node3:8080
  node2:
    <<: *node
    command: python3 /server.py node2 8080 node1:8080,node2:8080,node3:8080
  node3:
    <<: *node
    command: python3 /server.py node3 8080 node1:8080,node2:8080,node3:8080
