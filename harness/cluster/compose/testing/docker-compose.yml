# Three nodes of a small store, and a service that is none. The names, the ports and the folder collide with what is there already.
version: '3.7'

x-node: &node
  image: ${NODE_IMAGE:?the image of the nodes}
  user: root
  entrypoint: [node, /app/raft-server.mjs]
  command: []
  restart: always
  volumes:
    - .:/app
    - data:/data

services:
  node1:
    <<: *node
    container_name: ${BYSTANDER:-node1}
    environment:
      - NODE_ID=node1
      - PEERS=node2:8002,node3:8003
      - PORT=8001
      - DATA=/data/node1
    ports:
      - '${TAKEN_PORT:-8001}:8001'
  node2:
    <<: *node
    environment:
      - NODE_ID=node2
      - PEERS=node1:8001,node3:8003
      - PORT=8002
      - DATA=/data/node2
    ports:
      - '${TAKEN_PORT:-8001}:8002'
    depends_on:
      - node1
  node3:
    <<: *node
    environment:
      - NODE_ID=node3
      - PEERS=node1:8001,node2:8002
      - PORT=8003
      - DATA=/data/node3
    ports:
      - '${TAKEN_PORT:-8001}:8003'
    depends_on:
      node1:
        condition: service_started
  idle:
    image: ${NODE_IMAGE}
    entrypoint: [sleep, '1000']

volumes:
  data:
