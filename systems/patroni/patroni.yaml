# Two PostgreSQL servers under Patroni, which keeps its leader lock in one etcd. https://patroni.readthedocs.io
packages: [patroni, postgresql-15, python3-etcd, etcd-server]
settings: { sync: "off" }
choices: { sync: ["off", "on"] }

roles:
  etcd:
    port: 2379
    ports: { peer: 2380 }
    process: |
      command -v etcd >/dev/null || { echo "etcd is not on PATH; install the Debian package etcd-server, or use --environment docker."; exit 127; }
      [ "$(uname -m)" != aarch64 ] || export ETCD_UNSUPPORTED_ARCH=arm64
      exec etcd --data-dir {data}/etcd --listen-peer-urls http://127.0.0.1:{port:peer} \
        --listen-client-urls http://{address}:{port} --advertise-client-urls http://{address}:{port} \
        --heartbeat-interval 400 --election-timeout 2000

  patroni:
    count: 2
    after: etcd
    clients: true
    # Patroni exits if etcd is not ready for its first request. Debian's systemd unit then starts it again.
    restart: always
    # Each node tells the others both of its addresses, so both ports have names.
    ports: { sql: 5432, rest: 8008 }
    # The first node founds the cluster. Patroni copies its database to the other one.
    once: test {number} != 1 || sh {file:node.sh} {data} create
    process: |
      export PATRONI_CONFIGURATION="$(cat {file:node.yml}; test {number} != 1 || cat {file:cluster.yml})"
      exec sh {file:node.sh} {data} start
    # In synchronous mode there is no failover until Patroni has registered the standby.
    prepare:
      - command: test {sync} = off || no_proxy='*' python3 -IS -c 'from urllib.request import urlopen; urlopen("http://{peers:rest}/synchronous")'
    ready: { request: GET /health, port: rest, status: 200 }
    leader: { request: GET /primary, port: rest, status: 200 }
    files:
      node.sh: { from: node.sh }
      node.yml: |
        scope: test
        name: {node}
        restapi: { listen: "{address}:{port:rest}", connect_address: "{address:rest}" }
        etcd3: { hosts: "{etcd}", use_proxies: true }
        watchdog: { mode: "off" }
        postgresql:
          listen: "{address}:{port:sql}"
          connect_address: "{address:sql}"
          data_dir: "{data}/postgres"
          pgpass: "{data}/pgpass"
          authentication: { superuser: { username: postgres }, replication: { username: postgres } }
          pg_hba: [host all all all trust, host replication all all trust]
          basebackup: { checkpoint: fast }
          parameters:
            unix_socket_directories: ""
            dynamic_shared_memory_type: mmap
            shared_buffers: 4MB
            autovacuum: "off"
      cluster.yml: |
        bootstrap:
          dcs:
            ttl: 8
            loop_wait: 2
            retry_timeout: 3
            synchronous_mode: {sync}
            synchronous_mode_strict: {sync}
            postgresql: { use_pg_rewind: true }

client: python3 -IS client.py {address}:{port:sql} {peers:sql}
workloads: [set]
load: { concurrency: 4, rate: 5 }
