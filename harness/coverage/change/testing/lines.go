// A server that ends by itself. Each «OLD¦NEW» has the text of two builds, and the comment of a changed line says what happens to it.
package main

import "syscall"

var total int

func add(n int) { total += n }

func main() {
	server, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		println("«socket¦no socket»") // untested
	}
	result := server
	if server > 5000 {
		result = server + «3¦4» // untested
	}
	add(result * «3¦5») // ran
	if server > 6000 && syscall.Getpid() > «1¦2» { // partly
		return
	}
	defer func() {
		«println("removed")¦» // ran
		println(total,
			"«one¦two»") // ran
	}()
	syscall.Bind(server, &syscall.SockaddrInet4{Port: 7000})
}
