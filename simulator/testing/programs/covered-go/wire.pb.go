// This file stands for the code of protocol buffers.
package main

//go:noinline
func size(number int) int {
	return number + 1
}
