# A new member ignores a failed sync while it creates its log, and then dereferences nil.
system: etcd
set: { version: 3.5.30 }
workload: register
options: { nemesis-interval: 3, rate: 2 }
steps:
  - fault: eio@follower1
    at: sync of data/etcd/member in go.etcd.io/etcd/server/wal.Create < go.etcd.io/etcd/server/etcdserver.startNode < go.etcd.io/etcd/server/etcdserver.NewServer < go.etcd.io/etcd/server/embed.StartEtcd
    background: true
    strikeWithin: 24s
  # etcd refuses a change of members until they have been connected for 5 s.
  - { fault: replace-member:dead@other1, wait: 6s, for: 10s }
rounds: 2
