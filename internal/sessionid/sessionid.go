// Package sessionid names the later sessions of a client node, which joins again after it has lost its session.
//
// The ID of a later session begins with the ID of the first one. So other nodes can keep the order of the client's calls.
package sessionid

import (
	"strconv"
	"strings"
)

// separator is in no first ID. Message brokers allow it in the names of inboxes.
const separator = "_"

// Later returns the ID of the session with this number. The first session has the number 1.
func Later(first string, number int) string {
	if number < 2 || strings.Contains(first, separator) {
		panic("sessionid: " + first + " has no later session with the number " + strconv.Itoa(number))
	}
	return first + separator + strconv.Itoa(number)
}

// First returns the ID of the first session of the node that has the session id.
func First(id string) string {
	first, _, _ := strings.Cut(id, separator)
	return first
}
