package state

import (
	"context"
	"fmt"
	"strings"
)

// Check returns nil if a node can use a store. Otherwise it returns the reason, and what to do. It writes nothing. cajun.Start calls it.
func Check(ctx context.Context, s Store) error {
	if err := CheckWrapper(s); err != nil {
		return err
	}
	limits := s.Limits()
	if limits.CollectionRows > 0 {
		return nil
	}

	// A database that lacks a table or a grant explains that in its answer to a query.
	for partition := range uint32(max(limits.Partitions, 1)) {
		nobody := Actor{Shard: Shard{Kind: "cajun.check", Number: partition}, Key: "rows"}
		_, err := s.Rows(ctx, RowQuery{Actor: nobody, Collection: 1 << 32, Spans: []Span{AllKeys()}, Limit: 1})
		if err != nil {
			return fmt.Errorf("the state store cannot keep rows: %w", err)
		}
	}
	return invalid("the store %T cannot keep rows, because its Limits.CollectionRows is 0: implement Rows and Commit.Collections, and "+
		"set that limit", s)
}

// CheckWrapper is the part of Check for a program that only reads, and so also takes a database of an old release. It returns an error
// that wraps ErrInvalid if a store embeds another one, and has not declared that the inherited methods return the right data.
func CheckWrapper(s Store) error {
	var steps []string
	if !s.AllowsRows(s) {
		steps = append(steps, "If it changes values, do that also in Rows and in Commit.Collections; then give it a method AllowsRows that returns true")
	}
	if !s.AllowsBulkReads(s) {
		steps = append(steps, "If it changes values, do that also in Read and in the reads of a Moment, and if it changes keys or index entries, also "+
			"in Count; then give it a method AllowsBulkReads that returns true")
	}
	if len(steps) > 0 {
		return invalid("the store %T, or one inside it, embeds another store, whose inherited methods would bypass it. %s", s, strings.Join(steps, ". "))
	}
	return nil
}
