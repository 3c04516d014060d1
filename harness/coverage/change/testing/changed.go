// A server that ends by itself. Each «OLD¦NEW» has the text of two builds.
package main

import (
	"fmt"
	"os"
	"syscall"
)
«¦
// These move all lines and variables.
var more [300]int
»
type store struct{ total int }

//go:noinline
func «gone¦fresh»(n int) { «println(n)¦more[n]++» }

var later = «gone¦fresh»

func called(n int) int { return n * «1000¦1001» }

//go:noinline
func (s *store) uncalled() { fmt.Println("«left¦lift»", s.total) }

func inlined(n int) { fmt.Printf("inlined %d «a¦b»\n", n) }

//go:noinline
func same(n int) {
	defer func() { fmt.Println("lefs", "lifs", 42, 2.5) }()
	fmt.Printf("inlined %d\n", called(n))
}

func main() {
	count := len(os.Args)
	fmt.Println(called(count))
	if count > 50 {
		inlined(count)
		same(count)
		later(count)
		new(store).uncalled()
	}
	server, _ := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	syscall.Bind(server, &syscall.SockaddrInet4{Port: 7000})
}
