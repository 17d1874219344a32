// Package query is a part of the engine, and programs use package cajun instead.
//
// It finds stored actors by the indexes of their kind.
package query

import (
	"context"
	"iter"
	"unicode/utf8"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/journal"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/runtime/rpc"
	"github.com/cajun-go/cajun/state"
)

// firstPage is the number of entries that a scan reads first. The next pages are larger, because many loops over a scan
// end early.
const firstPage = 64

// scan is a part of an index.
type scan struct {
	caller dispatch.Caller
	kind   *rpc.Kind
	index  rpc.Index
	part   state.Range
}

// all returns the keys of the actors in the scan, at most limit. 0 means no limit. It reads the entries in pages, so it
// needs little memory.
func (s scan) all(ctx context.Context, limit int) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		s := s // a second loop begins from the start
		left, size := limit, firstPage
		for {
			if limit > 0 {
				size = min(size, left)
			}
			page, err := s.page(ctx, size)
			if err != nil {
				yield("", err)
				return
			}
			for _, f := range page {
				if !yield(f.Actor.Key, nil) {
					return
				}
			}
			if left -= len(page); len(page) < size || left == 0 {
				return
			}
			s.skip(page[len(page)-1].Position())
			size = min(2*size, dispatch.MaxFound)
		}
	}
}

// page returns the first entries of the scan, at most size. A shorter list contains the last entries.
func (s scan) page(ctx context.Context, size int) ([]state.Found, error) {
	s.part.Limit = size
	return dispatch.Find(ctx, s.caller, s.kind, s.index, s.part)
}

// skip removes the entries up to a position from the scan.
func (s *scan) skip(last state.Position) {
	switch {
	case s.part.Descending:
		if s.part.To == (state.Position{}) || last.Compare(s.part.To) < 0 {
			s.part.To = last
		}
	case last.Next().Compare(s.part.From) > 0:
		s.part.From = last.Next()
	}
}

// Keys selects actors by their keys.
type Keys struct {
	// Prefix is the beginning of the keys. The keys come after the key After, which need not exist.
	Prefix, After string
}

// List returns the keys of the stored actors of a kind, in order.
func List(ctx context.Context, from dispatch.Caller, kind *rpc.Kind, keys Keys) iter.Seq2[string, error] {
	if !utf8.ValidString(keys.Prefix) || !utf8.ValidString(keys.After) {
		return func(yield func(string, error) bool) {
			yield("", rpc.Refuse(connect.CodeInvalidArgument, "the prefix %q or the key %q is not UTF-8", keys.Prefix,
				keys.After).Err())
		}
	}
	s := scan{caller: from, kind: kind, index: rpc.Index{Name: journal.Directory}}
	s.part.From.Key, s.part.To.Key = keys.Prefix, afterPrefix(keys.Prefix)
	if keys.After != "" {
		s.skip(state.Position{Key: keys.After})
	}
	return s.all(ctx, 0)
}

// afterPrefix returns the first UTF-8 text behind all texts with a prefix, or "" if there is none.
func afterPrefix(prefix string) string {
	for prefix != "" {
		last, size := utf8.DecodeLastRuneInString(prefix)
		prefix = prefix[:len(prefix)-size]
		if last++; last == 0xD800 {
			last = 0xE000 // the numbers between are no characters
		}
		if last <= utf8.MaxRune {
			return prefix + string(last)
		}
	}
	return ""
}
