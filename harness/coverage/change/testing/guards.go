// A server that ends by itself. Each «OLD¦NEW» has the text of two builds. A comment says whether a failed call leads to its line.
package main

import (
	"os"
	"strconv"
	"syscall"
)

type syncer interface{ Sync() error }

var store syncer

func save(file *os.File) error {
	if _, err := file.Write([]byte("x")); err != nil {
		return err
	}
	return file.Sync()
}

//go:noinline
func repair() {
	println("«a¦repair»") // error
}

func main() {
	file, _ := os.Create("file")
	store = file
	size, err := file.WriteString("xy")
	println("written")
	if err != nil {
		println("«b¦later»") // error
	}
	if size > 1000 {
		println("«c¦large»") // other
	}
	if save(file) != nil {
		repair()
	}
	switch err := store.Sync(); {
	case err == nil:
	default:
		println("«d¦interface»") // error
	}
	if _, err := strconv.Atoi("1"); err != nil {
		println("«e¦no disk»") // other
	}
	if _, err := os.Open("no such file"); err == nil {
		println("«f¦success»") // other
	}
	server, _ := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	syscall.Bind(server, &syscall.SockaddrInet4{Port: 7000})
}
