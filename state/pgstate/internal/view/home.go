package view

// This file has the column home of the views of kinds with homes.

// homeNumber is the Column.Number of the home. No field can have it.
const homeNumber = 1 << 29

// HomeOfKey returns the expression for the home of a key in the table actors. store is the quoted schema of the store.
func HomeOfKey(store, key string) string { return store + ".home_of(" + key + ")" }

// HomeOfText returns the expression for the home of a key in the table collections, which has it as text.
func HomeOfText(key string) string { return "pg_catalog.split_part(" + key + ", '/', 1)" }
