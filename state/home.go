package state

import "strings"

// HomeOf returns the home of an actor whose kind has the option home: its key up to the first slash, or the whole key. All
// actors of a home have the same shard number.
func HomeOf(key string) string {
	home, _, _ := strings.Cut(key, "/")
	return home
}
