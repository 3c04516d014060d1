package main

import (
	"log"
	"net/http"
)

// A command sets Key to To. With From, it does so only if that is the value, or "null" for none. Without Key it does nothing.
type command struct {
	Key, From, To string `json:",omitempty"`
}

// A state is the result of the chosen commands of the instances from 1 to Applied.
type state struct {
	Applied int
	Values  map[string]string
}

func (s *state) clone() *state {
	return &state{s.Applied, cloneMap(s.Values)}
}

// apply executes the chosen command of the next instance.
func (r *replica) apply(c command) {
	r.state.Applied++
	r.chosen[r.state.Applied] = c
	value, exists := r.state.Values[c.Key]
	if !exists {
		value = "null"
	}
	status := http.StatusOK
	if c.From != "" && c.From != value {
		status = http.StatusConflict
	} else if c.Key != "" {
		r.state.Values[c.Key] = c.To
	}
	if reply, waits := r.waiting[r.state.Applied]; waits {
		reply <- answer{status: status}
		delete(r.waiting, r.state.Applied)
	}
	wake(r.snapshotWanted)
}

// applyVotes follows the leader of the round, which has applied the instances up to last.
func (r *replica) applyVotes(round, last int) {
	for r.state.Applied < last {
		v, voted := r.votes[r.state.Applied+1]
		if !voted || v.Round != round {
			return
		}
		r.apply(v.Command)
	}
}

// lesson has what a follower lacks: the commands after its last one, or else the whole state.
func (r *replica) lesson(applied int) message {
	if _, kept := r.chosen[applied+1]; !kept {
		return message{Kind: learn, State: r.state.clone()}
	}
	m := message{Kind: learn}
	for instance := applied + 1; instance <= r.state.Applied; instance++ {
		m.Votes = append(m.Votes, vote{Instance: instance, Command: r.chosen[instance]})
	}
	return m
}

func (r *replica) onLearn(m message) {
	r.install(m.State)
	for _, v := range m.Votes {
		if v.Instance == r.state.Applied+1 {
			r.apply(v.Command)
		}
	}
}

// install takes the state of another node if that is ahead. It need not be on disk, because no vote is dropped for it.
func (r *replica) install(s *state) {
	if s != nil && s.Applied > r.state.Applied {
		log.Printf("installed the state of instance %d", s.Applied)
		r.state = *s
		clear(r.chosen)
		wake(r.snapshotWanted)
	}
}
