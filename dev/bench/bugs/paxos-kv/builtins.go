package main

// Go 1.21 has these functions. The store also has to build with the Go 1.19 of Debian 12.

func min(a, b int) int {
	return -max(-a, -b)
}

func max(largest int, others ...int) int {
	for _, other := range others {
		if other > largest {
			largest = other
		}
	}
	return largest
}

func clear[V any](m map[int]V) {
	deleteIf(m, func(int, V) bool { return true })
}

func deleteIf[V any](m map[int]V, matches func(int, V) bool) {
	for key, value := range m {
		if matches(key, value) {
			delete(m, key)
		}
	}
}

func cloneMap(m map[string]string) map[string]string {
	clone := make(map[string]string, len(m))
	for key, value := range m {
		clone[key] = value
	}
	return clone
}
