package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"log"
	"os"
	"path/filepath"
)

// snapshotEvery is the number of instances between snapshots.
const snapshotEvery = 40

// A record is one line of the journal. Each is synced before the next is written.
type record struct {
	Promised int
	Votes    []vote `json:",omitempty"`
}

// save adds the promise and these votes to the next record.
func (r *replica) save(votes ...vote) {
	if r.unsaved == nil {
		r.unsaved = &record{}
	}
	r.unsaved.Promised = r.promised
	r.unsaved.Votes = append(r.unsaved.Votes, votes...)
	wake(r.flushWanted)
}

// flushLoop writes the journal, and then releases the messages that waited for it.
func (r *replica) flushLoop() {
	for range r.flushWanted {
		r.mu.Lock()
		unsaved, stale := r.unsaved, r.journalStale
		r.unsaved, r.journalStale = nil, false
		if stale {
			unsaved = &record{r.promised, r.votesAfter(r.base)}
		}
		outbox := r.outbox
		r.outbox = nil
		r.mu.Unlock()

		if stale {
			r.journal.Close()
			r.journal = r.replaceFile("journal", unsaved)
		} else if unsaved != nil {
			writeLine(r.journal, unsaved)
			check(r.journal.Sync())
		}

		for _, e := range outbox {
			if e.to == r.id {
				r.receive(e.message)
			} else {
				r.transmit(e.to, e.message)
			}
		}
	}
}

// snapshotLoop writes the state while the replica goes on, and then drops what the snapshot covers.
func (r *replica) snapshotLoop() {
	for range r.snapshotWanted {
		r.mu.Lock()
		if r.state.Applied < r.base+snapshotEvery {
			r.mu.Unlock()
			continue
		}
		snapshot := r.state.clone()
		r.mu.Unlock()

		r.replaceFile("snapshot", snapshot).Close()
		log.Printf("saved a snapshot of instance %d", snapshot.Applied)

		r.mu.Lock()
		r.base = snapshot.Applied
		deleteIf(r.votes, func(instance int, _ vote) bool { return instance <= r.base })
		deleteIf(r.chosen, func(instance int, _ command) bool { return instance <= r.base-snapshotEvery/4 })
		r.journalStale = true
		r.mu.Unlock()
		wake(r.flushWanted)
	}
}

// restore reads the snapshot and the journal. A killed process may have left both unsynced, so it makes them durable.
func (r *replica) restore() {
	r.syncDirectory()
	for _, line := range r.readLines("snapshot") {
		check(json.Unmarshal(line, &r.state))
	}
	r.base = r.state.Applied
	for _, line := range r.readLines("journal") {
		var saved record
		check(json.Unmarshal(line, &saved))
		r.promised = saved.Promised
		for _, v := range saved.Votes {
			if v.Instance > r.base {
				r.votes[v.Instance] = v
			}
		}
	}
	r.journal = r.replaceFile("journal", record{r.promised, r.votesAfter(r.base)})
	log.Printf("started with round %d, instance %d and %d votes", r.promised, r.base, len(r.votes))
}

// replaceFile atomically replaces a file by one with a single line, and returns it open.
func (r *replica) replaceFile(name string, content any) *os.File {
	path := filepath.Join(r.dir, name)
	file, err := os.Create(path + ".new")
	check(err)
	writeLine(file, content)
	check(file.Sync())
	check(os.Rename(path+".new", path))
	r.syncDirectory()
	return file
}

func (r *replica) syncDirectory() {
	dir, err := os.Open(r.dir)
	check(err)
	check(dir.Sync())
	dir.Close()
}

// writeLine writes a checksum and JSON. There is a line break on each side, so that damage to one line spares the next.
func writeLine(file *os.File, content any) {
	text, err := json.Marshal(content)
	check(err)
	_, err = fmt.Fprintf(file, "\n%s%s\n", checksum(text), text)
	check(err)
}

// readLines returns the intact lines of a file, if it exists. Only the last append may be damaged.
func (r *replica) readLines(name string) (lines [][]byte) {
	content, err := os.ReadFile(filepath.Join(r.dir, name))
	if os.IsNotExist(err) {
		return nil
	}
	check(err)
	torn := false
	for _, line := range bytes.FieldsFunc(content, func(c rune) bool { return c == '\n' }) {
		if len(line) < 8 || string(line[:8]) != checksum(line[8:]) {
			torn = true
		} else if torn {
			log.Fatalf("the %s is damaged before its end", name)
		} else {
			lines = append(lines, line[8:])
		}
	}
	if len(lines) == 0 {
		log.Fatalf("the %s is damaged", name)
	}
	return lines
}

func checksum(text []byte) string {
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE(text))
}
