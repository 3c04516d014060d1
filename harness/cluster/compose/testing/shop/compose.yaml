# A cluster behind a profile, in two networks, beside a server of its own and a web service with replicas.
x-node: &node
  image: shop-store:latest
  profiles: [cluster]
  init: true
  user: root
  expose: [8000]
  # The node starts only if its values arrive unchanged.
  entrypoint: [sh, -c, 'test "$$COUNT $$FLAG $$SINCE $$PRICE" = ''1_000 yes 2030-05-06 $$5'' && exec node /raft-server.mjs']
  command: []

x-values: &values
  COUNT: '1_000'
  FLAG: 'yes'
  SINCE: '2030-05-06'
  PRICE: $$5

services:
  one:
    <<: *node
    image: shop-store
    build: { context: .., dockerfile: shop/Dockerfile, args: [NODE_IMAGE] }
    environment: { <<: *values, NODE_ID: shop-one-1.shop_store, HOST: 198.19.250.1 }
    networks: { admin: {}, store: { ipv4_address: 198.19.250.1 } }
  two:
    <<: *node
    environment: { <<: *values, NODE_ID: second, HOST: 198.19.250.2 }
    networks: { admin: {}, store: { ipv4_address: 198.19.250.2, aliases: [second] } }
  three:
    <<: *node
    environment: { <<: *values, NODE_ID: three }
    networks: [store]
  alone:
    image: shop-store
    entrypoint: [sleep, '1000']
    networks: [admin]
  web:
    image: ${NODE_IMAGE}
    entrypoint: [sleep, '1000']
    deploy: { replicas: 2 }
    networks: [store]

networks:
  admin: {}
  store:
    ipam:
      config: [{ subnet: 198.19.250.0/24, gateway: 198.19.250.254 }]
