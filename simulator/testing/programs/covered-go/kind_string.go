// A person wrote this file, although a generator uses such names too.
package main

//go:noinline
func describe(kind int) string {
	println(kind) // runs
	return "socket"
}
