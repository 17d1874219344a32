//go:build slow

package clustertest

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/state/memstate"
)

// inBubble runs a test with one node in fake time.
func inBubble(t *testing.T, test func(*testing.T, *shelves), opts ...cajun.Option) {
	bubble.Test(t, func(t *testing.T) { test(t, startShelves(t, memstate.New(), 1, opts...)) })
}

func hasCode(what string, err error, want connect.Code) error {
	if connect.CodeOf(err) != want || err == nil {
		return fmt.Errorf("%s: got the error %v, want the code %v", what, err, want)
	}
	return nil
}

func TestRangesOfRows(t *testing.T) {
	inBubble(t, func(t *testing.T, w *shelves) {
		w.do(t, "a", func(ctx context.Context, s *shelf) error {
			g := s.Grouped
			long := strings.Repeat("b", 5000)
			return errors.Join(
				g.Put(ctx, &row{Name: "b", Number: 2}, &row{Name: "b", Number: math.MaxInt64}, &row{Name: "ba", Number: 1}, &row{Name: "", Number: -1}),
				g.Of("b").Put(ctx, &row{Name: "b", Number: -3}),
				equal("b-3 b2 b9223372036854775807")(g.Of("b").Collect(ctx)),
				equal("")(g.Of("b").After(math.MaxInt64).Collect(ctx)),
				equal("b2 b-3")(g.Of("b").UpTo(2).Descending().Collect(ctx)),
				equal("b2")(g.Of("b").From(2).Before(3).Collect(ctx)),
				equal("")(g.Of("b").From(3).Before(2).Collect(ctx)),
				equal("ba1")(g.After("b").Collect(ctx)),
				equal("-1 b-3")(g.UpTo("b").Limit(2).Collect(ctx)),
				equal("ba1")(g.Before(long).Descending().Limit(1).Collect(ctx)),
				equal("")(g.Of(long).GetAll(ctx, 1)),
				equal("b2 b-3 b2")(g.Of("b").GetAll(ctx, 2, 7, -3, 2)),
				g.Of("b").DeleteAll(ctx), g.Of(long).Delete(ctx, 1),
				equal("-1 ba1")(g.Collect(ctx)))
		})
	})
}

func TestPagesOfRows(t *testing.T) {
	inBubble(t, func(t *testing.T, w *shelves) {
		w.fill(t, "a", 6)
		for range 5 {
			w.do(t, "large", appending(strings.Repeat("x", 250_000)))
		}
		pages := func(ctx context.Context, r cajun.Range[int64, *row], token string) (sizes []int, last []*row, err error) {
			for {
				if last, token, err = r.Page(ctx, token); err != nil {
					return nil, nil, err
				}
				sizes = append(sizes, len(last))
				if token == "" {
					return sizes, last, nil
				}
			}
		}
		var first string
		w.do(t, "a", func(ctx context.Context, s *shelf) error {
			sizes, last, err := pages(ctx, s.Lines.After(2).Descending().Limit(2), "")
			if fmt.Sprint(sizes) != "[2 2]" {
				return fmt.Errorf("the pages have %v rows: %w", sizes, err)
			}
			_, first, _ = s.Lines.Limit(1).Page(ctx, "")
			_, inside, _ := pages(ctx, s.Lines.After(4), first)
			err = errors.Join(equal("4x 3x")(last, err), equal("5x 6x")(inside, nil))
			for _, token := range []string{"?", "null", "AAAA", "AAAAAAAA", first[:len(first)-1]} {
				_, _, invalid := s.Lines.Page(ctx, token)
				err = errors.Join(err, hasCode(token, invalid, connect.CodeInvalidArgument))
			}
			_, _, backwards := s.Lines.Descending().Page(ctx, first)
			_, _, other := s.Named.Page(ctx, first)
			return errors.Join(err, hasCode("another order", backwards, connect.CodeInvalidArgument),
				hasCode("another collection", other, connect.CodeInvalidArgument))
		})
		w.do(t, "large", func(ctx context.Context, s *shelf) error {
			if sizes, _, err := pages(ctx, s.Lines.Range, ""); fmt.Sprint(sizes) != "[4 1]" {
				return fmt.Errorf("the pages of large rows have %v rows: %w", sizes, err)
			}
			_, _, err := s.Lines.Page(ctx, first)
			return hasCode("another actor", err, connect.CodeInvalidArgument)
		})
	})
}

func TestRefusedRowsChangeNothing(t *testing.T) {
	inBubble(t, func(t *testing.T, w *shelves) {
		w.do(t, "a", func(ctx context.Context, s *shelf) error {
			const invalid, exhausted = connect.CodeInvalidArgument, connect.CodeResourceExhausted
			_, negative := s.Lines.Limit(-1).Collect(ctx)
			large := &row{Text: strings.Repeat("x", 256<<10)}
			err := errors.Join(hasCode("nil", s.Lines.Append(ctx, nil), invalid), hasCode("limit", negative, invalid),
				hasCode("text", s.Lines.Append(ctx, &row{Text: "M\xfcnchen"}), invalid),
				hasCode("group", s.Grouped.Of("a").Put(ctx, &row{Number: 1}), invalid),
				hasCode("DeleteAll", s.Lines.Limit(1).DeleteAll(ctx), invalid),
				hasCode("row", s.Lines.Append(ctx, large), exhausted),
				hasCode("key", s.Named.Put(ctx, &row{Name: strings.Repeat("x", 512)}), exhausted))
			if large.Number != 0 {
				return errors.New("a refused row has got a number")
			}
			return errors.Join(err, appending("a")(ctx, s))
		})
		many := appending(strings.Fields(strings.Repeat("x ", 130))...)
		big := appending(strings.Repeat("x", 200_000), strings.Repeat("x", 200_000), strings.Repeat("x", 200_000))
		for what, f := range map[string]act{
			"rows":  func(ctx context.Context, s *shelf) error { return errors.Join(many(ctx, s), many(ctx, s)) },
			"bytes": func(ctx context.Context, s *shelf) error { return errors.Join(big(ctx, s), big(ctx, s)) },
			"actors": func(ctx context.Context, s *shelf) error {
				return errors.Join(many(ctx, s), w.write(ctx, s.self, "b", many))
			},
			"state": func(ctx context.Context, s *shelf) error {
				s.state.Note = strings.Repeat("x", 600_000)
				return big(ctx, s)
			},
		} {
			if err := hasCode(what, w.write(t.Context(), w.Client(), "a", f), connect.CodeResourceExhausted); err != nil {
				t.Error(err)
			}
		}
		w.expect(t, "a", "1a")
		w.expect(t, "b", "")
	})
}

func TestCollectIsBounded(t *testing.T) {
	inBubble(t, func(t *testing.T, w *shelves) {
		w.do(t, "a", func(ctx context.Context, s *shelf) error {
			err := s.Lines.Put(ctx, &row{Text: strings.Repeat("x", 250_000)})
			_, all := s.Lines.GetAll(ctx, make([]int64, 300)...)
			return errors.Join(err, hasCode("GetAll", all, connect.CodeResourceExhausted))
		})
	})
}

// TestOneReadServesTheMailbox lets 50 calls wait, each of which asks for the row that its request names.
func TestOneReadServesTheMailbox(t *testing.T) {
	inBubble(t, func(t *testing.T, w *shelves) {
		w.do(t, "a", func(ctx context.Context, s *shelf) error { return s.Grouped.Put(ctx, &row{Name: "id7", Number: -1}) })
		w.unload()
		release := make(chan struct{})
		var all sync.WaitGroup
		all.Go(func() { w.do(t, "a", func(context.Context, *shelf) error { <-release; return nil }) })
		synctest.Wait()
		time.Sleep(10 * time.Second)
		for i := range 50 {
			r := w.request(func(ctx context.Context, s *shelf) error {
				if r, err := s.Grouped.Of(s.request.GetName()).Get(ctx, -1); err != nil || (r != nil) != (i == 7) {
					return fmt.Errorf("call %d has got %v: %w", i, r, err)
				}
				return nil
			})
			r.Name = fmt.Sprint("id", i)
			all.Go(func() {
				if _, err := probev1cajun.NewShelfPid(w.Client(), "a").Write(t.Context(), r); err != nil {
					t.Error(err)
				}
			})
		}
		synctest.Wait()
		close(release)
		all.Wait()
		if w.store.reads.Load() != 1 {
			t.Errorf("the store was read %d times", w.store.reads.Load())
		}
	})
}

func TestRowCache(t *testing.T) {
	for bytes, want := range map[int64]int64{1: 3, 1 << 20: 0} {
		inBubble(t, func(t *testing.T, w *shelves) {
			w.do(t, "a", appending("a"))
			for range 3 {
				w.expect(t, "a", "1a")
			}
			if got := w.store.reads.Load(); got != want {
				t.Errorf("with a cache of %d bytes, the store was read %d times, want %d", bytes, got, want)
			}
		}, cajun.WithRowCache(bytes), cajun.WithMemoryLimit(1<<40)) // the cluster's client must get neither
	}
}

func TestOutageOfReadsEndsWithTheDeadline(t *testing.T) {
	inBubble(t, func(t *testing.T, w *shelves) {
		w.do(t, "a", appending("a"))
		w.store.failing.Store(math.MaxInt32)
		ctx, cancel := context.WithTimeout(cajun.WithIdempotencyKey(t.Context(), "k"), time.Second)
		defer cancel()
		pid := probev1cajun.NewShelfPid(w.Node(0), "a")
		r := w.request(func(ctx context.Context, s *shelf) error {
			s.request.Name += "!"
			if s.request.Name != "!" {
				t.Error("the handler has got the request that its earlier run has changed")
			}
			_, err := s.Lines.First(ctx)
			return err
		})
		if _, err := pid.Read(ctx, r); err == nil {
			t.Error("the read has succeeded")
		}
		ctx, cancel = context.WithTimeout(cajun.WithIdempotencyKey(t.Context(), "k"), time.Second)
		defer cancel()
		_, err := pid.Write(ctx, r)
		w.store.failing.Store(0)
		if _, again := pid.Write(cajun.WithIdempotencyKey(t.Context(), "k"), r); err == nil || again != nil {
			t.Errorf("the call has returned %v during the outage, and %v after it", err, again)
		}
	}, cajun.WithRowCache(1))
}

// TestGroupIsBuiltAgain fills a group right after its deletion, with the same keys and with keys between them. The cluster is
// paused, so that the background removes no gaps.
func TestGroupIsBuiltAgain(t *testing.T) {
	inBubble(t, func(t *testing.T, w *shelves) {
		const rows = 2400
		for _, c := range []struct{ offset, batch int }{{0, 200}, {0, 200}, {1, 20}} {
			w.do(t, "a", func(ctx context.Context, s *shelf) error { return s.Grouped.Of("g").DeleteAll(ctx) })
			for first := 0; first < rows; first += c.batch {
				w.do(t, "a", func(ctx context.Context, s *shelf) (err error) {
					for i := first; i < first+c.batch && err == nil; i++ {
						err = s.Grouped.Of("g").Put(ctx, &row{Name: "g", Number: int64(2*i + c.offset)})
					}
					return err
				})
			}
			w.do(t, "a", func(ctx context.Context, s *shelf) error {
				if n, err := s.Grouped.Count(ctx); n != rows {
					return fmt.Errorf("the group has %d rows: %w", n, err)
				}
				return nil
			})
		}
	}, cajun.WithPause())
}

func TestTooManyRowsOfSeveralActors(t *testing.T) {
	inBubble(t, func(t *testing.T, w *shelves) {
		many := appending(make([]string, 150)...)
		err := w.write(t.Context(), w.Client(), "a", func(ctx context.Context, s *shelf) error {
			return errors.Join(many(ctx, s), w.write(ctx, s.self, "b", many))
		})
		if !errors.Is(err, cajun.ErrTooLarge) || !strings.Contains(err.Error(), "is undone: 300 rows") {
			t.Errorf("the error is %v", err)
		}
		w.expect(t, "b", "")
	})
}
