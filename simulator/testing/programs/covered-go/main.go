// A server in several files. Comments mark the lines that run, and some that never do.
package main

import "syscall"

func main() {
	socket, failure := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0) // runs
	if failure != nil {
		println(unused(socket)) // never
	}
	syscall.Bind(socket, &syscall.SockaddrInet4{Port: 20100}) // runs
	println(describe(socket), size(socket))                   // runs
}

//go:noinline
func unused(number int) int {
	return 3 * number // never
}
