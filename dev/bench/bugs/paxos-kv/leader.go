package main

import (
	"log"
	"net/http"
)

// proposalsMax bounds the writes that wait for a majority.
const proposalsMax = 64

// leadership is what a replica needs to win a round and to lead it.
type leadership struct {
	highest   int          // the highest round among the answers to a poll
	reported  map[int]vote // phase 1: the vote to propose again, by instance
	last      int          // the last instance with a proposal
	proposals map[int]*proposal
	waiting   map[int]chan<- answer // the clients of proposals
	lagging   map[int]int           // the last applied instance of each follower that lags
	probe     int                   // counts reads; phase 2b repeats the number of its phase 2a
	reads     []*pendingRead
}

type proposal struct {
	command command
	voters  nodeSet
}

// A pendingRead waits until a majority has confirmed the round, and all earlier proposals are applied.
type pendingRead struct {
	key         string
	probe, last int
	confirmed   nodeSet
	reply       chan<- answer
}

type answer struct {
	status int
	body   string
}

func (r *replica) onWilling(m message) {
	if r.role != polling {
		return
	}
	r.highest = max(r.highest, r.promised, m.Round)
	if r.answered |= 1 << m.From; !r.isMajority(r.answered) {
		return
	}
	// Each round has one owner, who uses it once: the promise is on disk before phase 1a leaves.
	nodes := len(r.peers)
	r.promise((r.highest/nodes+1)*nodes + r.id)
	r.become(candidate)
	r.reported = map[int]vote{}
	for node := range r.peers {
		r.send(node, message{Kind: phase1a})
	}
}

func (r *replica) onPhase1b(m message) {
	if r.role != candidate {
		return
	}
	r.install(m.State)
	for _, v := range m.Votes {
		if known, exists := r.reported[v.Instance]; !exists || v.Round > known.Round {
			r.reported[v.Instance] = v
		}
	}
	if r.answered |= 1 << m.From; r.isMajority(r.answered) {
		r.lead()
	}
}

// lead proposes the reported votes again, and empty commands in the gaps between them.
func (r *replica) lead() {
	log.Printf("leading round %d", r.promised)
	r.attempts = 0
	r.become(leader)
	r.proposals, r.lagging, r.last = map[int]*proposal{}, map[int]int{}, r.state.Applied
	for instance := range r.reported {
		r.last = max(r.last, instance)
	}
	for instance := r.state.Applied + 1; instance <= r.last; instance++ {
		r.proposals[instance] = &proposal{command: r.reported[instance].Command}
	}
	r.heartbeat()
}

func (r *replica) resign() {
	log.Print("no longer leading")
	for _, read := range r.reads {
		read.reply <- answer{status: http.StatusServiceUnavailable}
	}
	r.reads = nil
	for instance, reply := range r.waiting {
		reply <- answer{status: http.StatusGatewayTimeout}
		delete(r.waiting, instance)
	}
}

func (r *replica) write(c command, reply chan<- answer) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.role != leader || len(r.proposals) >= proposalsMax {
		reply <- answer{status: http.StatusServiceUnavailable}
		return
	}
	r.last++
	r.proposals[r.last] = &proposal{command: c}
	r.waiting[r.last] = reply
	for node := range r.peers {
		r.propose(node, []vote{{Instance: r.last, Command: c}})
	}
}

func (r *replica) read(key string, reply chan<- answer) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.role != leader {
		reply <- answer{status: http.StatusServiceUnavailable}
		return
	}
	r.probe++
	r.reads = append(r.reads, &pendingRead{key: key, probe: r.probe, last: r.last, reply: reply})
	for node := range r.peers {
		r.propose(node, nil)
	}
}

// heartbeat sends each node what it lacks.
func (r *replica) heartbeat() {
	for node := range r.peers {
		if applied, lags := r.lagging[node]; lags {
			r.transmit(node, r.stamped(r.lesson(applied)))
			delete(r.lagging, node)
		}
		var missing []vote
		for instance, p := range r.proposals {
			if p.voters&(1<<node) == 0 {
				missing = append(missing, vote{Instance: instance, Command: p.command})
			}
		}
		r.propose(node, missing)
	}
}

// propose sends phase 2a at once: it depends only on the round, which is on disk.
func (r *replica) propose(node int, votes []vote) {
	m := r.stamped(message{Kind: phase2a, Votes: votes, Probe: r.probe})
	if node == r.id {
		r.onPhase2a(m)
	} else {
		r.transmit(node, m)
	}
}

func (r *replica) onPhase2b(m message) {
	if r.role != leader {
		return
	}
	if r.answered |= 1 << m.From; r.isMajority(r.answered) {
		r.quiet, r.answered = 0, 0
	}
	if m.Lags {
		r.lagging[m.From] = m.Applied
	}
	for _, instance := range m.Instances {
		if p := r.proposals[instance]; p != nil {
			p.voters |= 1 << m.From
		}
	}
	for p := r.proposals[r.state.Applied+1]; p != nil && r.isMajority(p.voters); p = r.proposals[r.state.Applied+1] {
		delete(r.proposals, r.state.Applied+1)
		r.apply(p.command)
	}
	r.answerReads(m)
}

func (r *replica) answerReads(m message) {
	var pending []*pendingRead
	for _, read := range r.reads {
		if m.Probe >= read.probe {
			read.confirmed |= 1 << m.From
		}
		if !r.isMajority(read.confirmed) || r.state.Applied < read.last {
			pending = append(pending, read)
		} else if value, exists := r.state.Values[read.key]; exists {
			read.reply <- answer{http.StatusOK, value}
		} else {
			read.reply <- answer{status: http.StatusNotFound}
		}
	}
	r.reads = pending
}
