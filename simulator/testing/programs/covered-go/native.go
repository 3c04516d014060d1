// Go builds this file only with cgo.
package main

// static int twice(int number) { return 2 * number; }
import "C"

func init() {
	println(C.twice(2))
}
