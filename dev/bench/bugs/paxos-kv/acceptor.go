package main

// A vote is for a command in one instance and round.
type vote struct {
	Instance int
	Round    int `json:",omitempty"`
	Command  command
}

func (r *replica) promise(round int) {
	r.promised = round
	r.save()
}

// onPhase1a reports all votes in the instances that the candidate has not applied.
func (r *replica) onPhase1a(m message) {
	reply := message{Kind: phase1b, Votes: r.votesAfter(m.Applied)}
	if m.Applied < r.base {
		reply.State = r.state.clone()
	}
	r.send(m.From, reply)
}

func (r *replica) onPhase2a(m message) {
	reply := message{Kind: phase2b, Probe: m.Probe}
	for _, v := range m.Votes {
		// Up to base no vote is needed, because phase 1b keeps all later leaders from proposing there.
		if v.Instance > r.base && r.votes[v.Instance].Round != m.Round {
			v.Round = m.Round
			r.votes[v.Instance] = v
			r.save(v)
		}
		reply.Instances = append(reply.Instances, v.Instance)
	}
	if m.From != r.id {
		r.attempts = 0
		r.become(follower)
		r.applyVotes(m.Round, m.Applied)
	}
	reply.Lags = r.state.Applied < m.Applied
	r.send(m.From, reply)
}

func (r *replica) votesAfter(instance int) (votes []vote) {
	for _, v := range r.votes {
		if v.Instance > instance {
			votes = append(votes, v)
		}
	}
	return votes
}
