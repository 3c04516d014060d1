module paxos-kv

go 1.19
