# A new member ignores a failed sync while it creates its log, and then dereferences nil.
#
# Steps:
#   1. Let the next sync with which a follower creates its log fail.
#   2. Replace that follower by a new member.
#   Each run repeats this 2 times.
# Code:
#   the sync in wal.Create
#
# Run this file with "npx ballotproof retest FILE". It fails until the bug is fixed.

system: etcd
set: { version: 3.5.30 }
workload: register
options: { nemesis-interval: 3, rate: 2 }
steps:
  # "follower1" is a node other than the leader.
  # It strikes at the sync of data/etcd/member in wal.Create. Each "<" leads to a caller.
  - fault: eio@follower1
    at: sync of data/etcd/member in go.etcd.io/etcd/server/wal.Create < go.etcd.io/etcd/server/etcdserver.startNode < go.etcd.io/etcd/server/etcdserver.NewServer < go.etcd.io/etcd/server/embed.StartEtcd
    background: true
    strikeWithin: 24s
  # etcd refuses a change of members until they have been connected for 5 s.
  # "other1" is the same follower as in step 1.
  - { fault: replace-member:dead@other1, wait: 6s, for: 10s }
rounds: 2
