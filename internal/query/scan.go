// Package query finds stored actors by the indexes of their kind.
package query

import (
	"cmp"
	"context"
	"iter"
	"unicode/utf8"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
)

// firstPage is the number of entries that a scan reads first. The next pages are larger, because many loops over a scan
// end early.
const firstPage = 64

// All returns the keys of the actors. It needs little memory. In a function of Atomically, all are as of one moment.
func (q Query) All(ctx context.Context) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		if q.fail != nil {
			yield("", q.fail.Err())
			return
		}

		scan := q.scanPages
		if _, function := actor.Inside(ctx); function != nil {
			scan = q.readEntries
		}
		err := scan(ctx, q.part(), func(e entry) bool { return yield(e.Actor.Key, nil) })
		if err != nil {
			yield("", err)
		}
	}
}

// scanPages is readEntries without the states, and without a common moment.
func (q Query) scanPages(ctx context.Context, part state.Range, yield func(entry) bool) error {
	left := q.limit
	size := firstPage
	for {
		if q.limit > 0 {
			size = min(size, left)
		}
		page, err := q.find(ctx, part, size)
		if err != nil {
			return err
		}
		q.hasBegun = true

		for _, f := range page {
			if !yield(entry{Found: f}) {
				return nil
			}
		}
		left -= len(page)
		if len(page) < size || left == 0 {
			return nil
		}
		part = part.Behind(page[len(page)-1].Position())
		size = min(2*size, maxFound)
	}
}

// Stored is an actor with its state.
type Stored struct {
	Key   string
	State proto.Message

	position state.Position
	size     int // of the encoded state
}

// read calls yield for the actors in a part of the index, until it returns false. Then it returns nil.
func (q Query) read(ctx context.Context, part state.Range, t protoreflect.MessageType,
	yield func(Stored) bool) (damage error) {
	err := q.readEntries(ctx, part, func(f entry) bool {
		a := Stored{Key: f.Actor.Key, State: t.New().Interface(), position: f.Position(), size: len(f.State)}
		err := proto.UnmarshalOptions{AllowPartial: true}.Unmarshal(f.State, a.State)
		if err == nil {
			err = stateschema.CheckValues(f.State, t.Descriptor())
		}
		if err != nil {
			damage = rpc.Refuse(connect.CodeDataLoss, "the stored state of %s/%s is no %s: %v", q.kind.Name, a.Key, t.Descriptor().FullName(), err).Err()
		}
		return damage == nil && yield(a)
	})
	return cmp.Or(damage, err)
}

// Keys selects actors by their keys.
type Keys struct {
	// Prefix is the beginning of the keys. The keys come after the key After, which need not exist.
	Prefix, After string
}

// List returns the keys of the stored actors of a kind, in order.
func List(ctx context.Context, from dispatch.Caller, kind *rpc.Kind, keys Keys) iter.Seq2[string, error] {
	q := ByKey(from, kind).Prefix(keys.Prefix)
	if keys.After != "" {
		q = q.From(keys.After, false)
	}
	return q.All(ctx)
}

// afterPrefix returns the first UTF-8 text behind all texts with a prefix, or "" if there is none.
func afterPrefix(prefix string) string {
	for prefix != "" {
		last, size := utf8.DecodeLastRuneInString(prefix)
		prefix = prefix[:len(prefix)-size]
		last++
		if last == 0xD800 {
			last = 0xE000 // the numbers between are no characters
		}
		if last <= utf8.MaxRune {
			return prefix + string(last)
		}
	}
	return ""
}
