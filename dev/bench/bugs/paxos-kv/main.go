// Command paxos-kv is a linearizable store of registers, replicated with Multi-Paxos.
// It tolerates lost, late and repeated messages, crashes and power failures. Only its timeouts depend on a clock.
package main

import (
	"fmt"
	"io"
	"log"
	"math/rand"
	"net"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 6 {
		log.Fatal("usage: paxos-kv INDEX CLIENT_PORT PEER_PORT DATA_DIR PEER_ADDRESS,...")
	}
	id, err := strconv.Atoi(os.Args[1])
	check(err)
	rand.Seed(time.Now().UnixNano() + int64(id))
	r := newReplica(id, os.Args[4], strings.Split(os.Args[5], ","))
	r.restore()
	go r.flushLoop()
	go r.snapshotLoop()
	go r.tickLoop()
	go r.acceptLoop(listen(os.Args[3]))
	http.HandleFunc("/status", r.serveStatus)
	http.HandleFunc("/registers/", r.serveRegister)
	check(http.Serve(listen(os.Args[2]), nil))
}

func (r *replica) serveStatus(w http.ResponseWriter, _ *http.Request) {
	r.mu.Lock()
	leads, round, applied := r.role == leader, r.promised, r.state.Applied
	r.mu.Unlock()
	fmt.Fprintf(w, `{"leads":%t,"round":%d,"applied":%d}`, leads, round, applied)
}

// serveRegister answers 503 if the request had no effect, and 504 if its outcome is unknown.
func (r *replica) serveRegister(w http.ResponseWriter, request *http.Request) {
	key := strings.TrimPrefix(request.URL.Path, "/registers/")
	body, err := io.ReadAll(request.Body)
	reply := make(chan answer, 1)
	switch {
	case key != "" && request.Method == http.MethodGet:
		r.read(key, reply)
	case key != "" && request.Method == http.MethodPut && err == nil && len(body) > 0:
		r.write(command{Key: key, From: request.URL.Query().Get("from"), To: string(body)}, reply)
	default:
		reply <- answer{status: http.StatusBadRequest}
	}
	select {
	case a := <-reply:
		w.WriteHeader(a.status)
		io.WriteString(w, a.body)
	case <-request.Context().Done():
		w.WriteHeader(http.StatusGatewayTimeout)
	}
}

func listen(port string) net.Listener {
	listener, err := net.Listen("tcp4", "127.0.0.1:"+port)
	check(err)
	return listener
}

// check stops the node on an error. After a failed write or sync, only a restart can tell what is on disk.
func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
