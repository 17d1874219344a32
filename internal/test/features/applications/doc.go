// Package applications tests three programs with collections, which are written as users write them: a chat, a ledger, and a district
// of TPC-C. Each has an audit, and runs while nodes are killed.
package applications
