package view

import "fmt"

// This file has the columns key and home. Indexes have the same expressions, so these cannot change.

// TextOfKey returns the expression for a key in the table actors as text. store is the quoted schema of the store.
// Most keys need no escapes, and so no call of the slower function.
func TextOfKey(store, key string) string {
	return fmt.Sprintf("case when pg_catalog.octet_length(%[1]s) = pg_catalog.octet_length(%[2]s) then %[1]s else %[3]s.key_of(%[2]s) end",
		"pg_catalog.encode("+key+", 'escape')", key, store)
}

// homeNumber is the Column.Number of the home. No field can have it.
const homeNumber = 1 << 29

// HomeOfKey returns the expression for the home of a key in the table actors. store is the quoted schema of the store.
func HomeOfKey(store, key string) string { return store + ".home_of(" + key + ")" }

// HomeOfText returns the expression for the home of a key in the table collections, which has it as text.
func HomeOfText(key string) string { return "pg_catalog.split_part(" + key + ", '/', 1)" }
