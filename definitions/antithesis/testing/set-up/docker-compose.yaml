# A set with two copies. With ACKNOWLEDGE=early, the head acknowledges an element that the tail may not have.
x-store: &store
  image: ballotproof-base:bookworm
  init: true
  volumes: ['./programs:/programs:ro']

services:
  head:
    <<: *store
    container_name: set-head
    command: [perl, /programs/store.pl, tail]
    environment:
      ACKNOWLEDGE: ${ACKNOWLEDGE:-late}
  tail:
    <<: *store
    command: [perl, /programs/store.pl]
  signal:
    <<: *store
    command: [bash, /programs/signal.sh]
  client:
    <<: *store
    command: [sleep, infinity]
    user: nobody
    working_dir: /tmp
    environment:
      HEAD: set-head
    volumes: ['./programs:/programs:ro', './test:/opt/antithesis/test/v1:ro']
