package main

import (
	"math/bits"
	"math/rand"
	"os"
	"sync"
	"time"
)

const (
	tick          = 120 * time.Millisecond
	electionTicks = 5  // a follower waits once to twice as long for its leader
	quorumTicks   = 12 // a leader resigns if no majority answers for this long
)

type role int

const (
	follower  role = iota
	polling        // asks whether a majority has lost its leader too
	candidate      // runs phase 1
	leader
)

// A nodeSet has one bit for each node.
type nodeSet uint

// A replica is acceptor, learner and, at times, leader.
type replica struct {
	id      int
	dir     string
	peers   []chan message
	journal *os.File // belongs to flushLoop

	flushWanted, snapshotWanted chan struct{}

	mu sync.Mutex // guards all fields below

	promised int          // the highest round seen; messages of lower rounds are rejected
	votes    map[int]vote // by instance; a vote is kept until a snapshot on disk covers it
	base     int          // the last instance of the snapshot on disk

	state  state
	chosen map[int]command // the latest applied instances, for followers that lag

	unsaved      *record // changes that the journal lacks
	outbox       []envelope
	journalStale bool // the journal has votes that the snapshot covers

	role     role
	quiet    int     // ticks without a leader; on a leader, ticks since a majority answered
	patience int     // the value of quiet at which to poll
	attempts int     // polls since there was a leader
	answered nodeSet // the nodes that have answered in this role
	leadership
}

func newReplica(id int, dir string, addresses []string) *replica {
	r := &replica{
		id: id, dir: dir, peers: make([]chan message, len(addresses)),
		flushWanted: make(chan struct{}, 1), snapshotWanted: make(chan struct{}, 1),
		votes: map[int]vote{}, chosen: map[int]command{}, state: state{Values: map[string]string{}},
	}
	r.waiting = map[int]chan<- answer{}
	for peer, address := range addresses {
		if peer != id {
			r.peers[peer] = make(chan message, 256)
			go sendLoop(address, r.peers[peer])
		}
	}
	r.become(follower)
	return r
}

func (r *replica) receive(m message) {
	r.mu.Lock()
	defer r.mu.Unlock()
	// Polls promise nothing. They keep a node with bad links from deposing a working leader.
	switch m.Kind {
	case poll:
		if r.role == polling || r.role == follower && r.quiet >= electionTicks-1 {
			r.send(m.From, message{Kind: willing})
		}
		return
	case willing:
		r.onWilling(m)
		return
	}
	if m.Round < r.promised {
		if m.Kind == phase1a || m.Kind == phase2a {
			r.send(m.From, message{Kind: rejected})
		}
		return
	}
	if m.Round > r.promised {
		r.promise(m.Round)
		r.become(follower)
	}
	switch m.Kind {
	case phase1a:
		r.onPhase1a(m)
	case phase1b:
		r.onPhase1b(m)
	case phase2a:
		r.onPhase2a(m)
	case phase2b:
		r.onPhase2b(m)
	case learn:
		r.onLearn(m)
	}
}

func (r *replica) tickLoop() {
	for {
		time.Sleep(tick)
		r.mu.Lock()
		r.quiet++
		switch {
		case r.role == leader && r.quiet > quorumTicks:
			r.become(follower)
		case r.role == leader:
			r.heartbeat()
		case r.quiet >= r.patience:
			r.attempts++
			r.become(polling)
			for node := range r.peers {
				r.send(node, message{Kind: poll})
			}
		}
		r.mu.Unlock()
	}
}

// become changes the role, and starts its timeout. Failed elections make that longer, for slow disks and links.
func (r *replica) become(next role) {
	if r.role == leader {
		r.resign()
	}
	r.role, r.quiet, r.answered = next, 0, 0
	r.patience = electionTicks + rand.Intn(electionTicks*min(max(r.attempts, 1), 3))
}

func (r *replica) isMajority(nodes nodeSet) bool {
	return bits.OnesCount(uint(nodes)) > len(r.peers)/2
}

func wake(loop chan<- struct{}) {
	select {
	case loop <- struct{}{}:
	default:
	}
}
