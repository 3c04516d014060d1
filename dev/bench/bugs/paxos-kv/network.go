package main

import (
	"encoding/json"
	"io"
	"net"
	"time"
)

const (
	poll     = "poll"
	willing  = "willing"
	phase1a  = "1a"
	phase1b  = "1b"
	phase2a  = "2a"
	phase2b  = "2b"
	rejected = "rejected"
	learn    = "learn"
)

// A message has the promised round and the last applied instance of its sender.
type message struct {
	Kind                 string
	From, Round, Applied int
	Votes                []vote `json:",omitempty"`
	Instances            []int  `json:",omitempty"`
	State                *state `json:",omitempty"`
	Probe                int    `json:",omitempty"`
	Lags                 bool   `json:",omitempty"`
}

type envelope struct {
	to      int
	message message
}

func (r *replica) stamped(m message) message {
	m.From, m.Round, m.Applied = r.id, r.promised, r.state.Applied
	return m
}

// send holds a message back until all earlier promises and votes are on disk.
func (r *replica) send(to int, m message) {
	r.outbox = append(r.outbox, envelope{to, r.stamped(m)})
	wake(r.flushWanted)
}

// transmit never waits: it drops the message if the peer's queue is full.
func (r *replica) transmit(to int, m message) {
	select {
	case r.peers[to] <- m:
	default:
	}
}

func sendLoop(address string, queue chan message) {
	var conn net.Conn
	for m := range queue {
		if conn != nil && writeMessage(conn, m) {
			continue
		}
		if conn = dial(address); conn != nil {
			writeMessage(conn, m)
			continue
		}
		time.Sleep(tick)
		for len(queue) > 1 {
			<-queue
		}
	}
}

// dial returns nil on failure. The connection closes itself when the peer is gone, so that the next write fails.
func dial(address string) net.Conn {
	conn, err := net.DialTimeout("tcp4", address, time.Second)
	if err != nil {
		return nil
	}
	go func() {
		io.Copy(io.Discard, conn)
		conn.Close()
	}()
	return conn
}

func writeMessage(conn net.Conn, m message) bool {
	conn.SetWriteDeadline(time.Now().Add(5 * time.Second))
	if json.NewEncoder(conn).Encode(m) != nil {
		conn.Close()
		return false
	}
	return true
}

func (r *replica) acceptLoop(listener net.Listener) {
	for {
		conn, err := listener.Accept()
		if err != nil {
			time.Sleep(tick)
			continue
		}
		go func() {
			defer conn.Close()
			for decoder := json.NewDecoder(conn); ; {
				var m message
				if decoder.Decode(&m) != nil {
					return
				}
				r.receive(m)
			}
		}()
	}
}
