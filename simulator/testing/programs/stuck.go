// Goroutines that wait forever, each in another way.
package main

import (
	"sync"
	"time"
)

var (
	table   sync.RWMutex
	journal sync.Mutex
)

func get()     { table.RLock(); time.Sleep(time.Second); table.RLock() }
func put()     { time.Sleep(time.Second / 2); table.Lock() }
func save()    { journal.Lock() }
func publish() { make(chan int) <- 1 }
func idle()    { <-make(chan int) }

func main() {
	for _, task := range []func(){get, put, save, save, save, publish, idle} {
		go task()
	}
	time.Sleep(time.Hour)
}
