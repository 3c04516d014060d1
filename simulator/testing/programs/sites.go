// Each function uses memory in one way. It is only disassembled.
package main

import (
	"sync"
	"sync/atomic"
)

func store(shared *int64, value int64) { *shared = value }
func load(shared *int64) int64         { return *shared }
func add(shared *int64)                { atomic.AddInt64(shared, 2) }
func send(values chan int, value int)  { values <- value }
func release(lock *sync.RWMutex)       { lock.Unlock() }

var kept = []interface{}{store, load, add, send, release}

func main() { println(kept) }
