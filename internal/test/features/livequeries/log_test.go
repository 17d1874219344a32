package livequeries

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/sleep"
	livev1 "github.com/cajun-go/cajun/internal/test/support/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/live/v1/livev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// watchLog collects the entries of a log without their spaces, and its errors.
func (w *world) watchLog(of livev1cajun.RoomPid, after int64) *reader {
	r := &reader{t: w.t}
	var loop sync.WaitGroup
	loop.Go(func() {
		for page, err := range cajun.Watch(w.t.Context(), of.Messages, &livev1.After{After: after}) {
			r.mu.Lock()
			if errors.Is(err, cajun.ErrLogRestarted) {
				r.got = append(r.got, "anew")
			} else if err != nil {
				r.got = append(r.got, err.Error())
			}
			for _, entry := range page.GetTexts() {
				r.got = append(r.got, strings.TrimSpace(entry.GetText()))
			}
			r.mu.Unlock()
		}
	})
	w.t.Cleanup(loop.Wait)
	return r
}

// appending returns a request that adds entries to a log.
func (w *world) appending(entries ...string) *text {
	return w.with(func(ctx context.Context, r *room, _ *text) (*text, error) {
		for _, entry := range entries {
			if err := r.rows.Messages.Append(ctx, &text{Text: entry}); err != nil {
				return nil, err
			}
		}
		return new(text), nil
	})
}

// viewer returns a room on another node that shows the room "log".
func (w *world) viewer() (key string) {
	for key = "viewer"; ; key += "+" {
		w.write(key, "a state")
		if w.Owner(w.room(key)) != w.Owner(w.room("log")) {
			break
		}
	}
	w.logs.Store(key, func(ctx context.Context, r *room, req *livev1.After) (*livev1.Page, error) {
		return r.other("log").Messages(ctx, req)
	})
	return key
}

func TestLargePageStopsNoLog(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.logs.Store("log", func(ctx context.Context, r *room, req *livev1.After) (*livev1.Page, error) {
			texts, err := r.rows.Messages.After(req.GetAfter()).Limit(20).Collect(ctx)
			return pageOf(texts), err
		})
		var want []string
		for i := range 22 {
			want = append(want, fmt.Sprint(i))
			w.run("log", w.appending(want[i]+strings.Repeat(" ", 250_000)))
		}
		for _, pid := range []livev1cajun.RoomPid{w.room("log"), w.room(w.viewer()), livev1cajun.NewRoomPid(w.Node(w.Owner(w.room("log"))), "log")} {
			r := w.watchLog(pid, 0)
			during(3 * time.Second)
			r.has(want...)
		}
	})
}

func deleteRoom(ctx context.Context, r *room, _ *text) (*text, error) {
	return new(text), r.self.Delete(ctx)
}

func TestLogBeginsAnew(t *testing.T) {
	for name, renew := range map[string]func(w *world, fill *text){
		"handler": func(w *world, fill *text) {
			w.run("log", w.with(deleteRoom))
			during(time.Second)
			w.run("log", fill)
		},
		"ttl": func(w *world, fill *text) {
			w.Advance(30 * time.Hour)
			w.run("log", fill)
		},
		"one transaction": func(w *world, fill *text) {
			w.run("other", w.with(func(ctx context.Context, r *room, _ *text) (*text, error) {
				if _, err := r.other("log").Write(ctx, w.with(deleteRoom)); err != nil {
					return nil, err
				}
				return r.other("log").Write(ctx, fill)
			}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(t *testing.T, w *world) {
				w.run("log", w.appending("1", "2"))
				direct := w.watchLog(w.room("log"), 0)
				indirect := w.watchLog(w.room(w.viewer()), 0)
				tail := w.watchLog(w.room("log"), 2)
				during(time.Second)
				renew(w, w.appending("a", "b"))
				during(time.Second)
				w.Kill(w.Owner(w.room("log")))
				w.run("log", w.appending("c"))
				during(10 * time.Second)
				direct.has("1", "2", "anew", "a", "b", "c")
				indirect.has("1", "2", "anew", "a", "b", "c")
				tail.has("anew", "c")
			})
		})
	}
}

func TestLogThatKeepsItsNumbersGoesOn(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.run("log", w.appending("1"))
		viewer := w.viewer()
		r := w.watchLog(w.room(viewer), 0)
		r.gets("1")
		w.run(viewer, w.with(deleteRoom))
		for _, n := range []int{1, 200} { // many rows leave with their generation
			w.run("log", w.appending(make([]string, n)...))
			during(10 * time.Second)
			r.has(make([]string, n)...)
			w.run("log", w.with(func(ctx context.Context, r *room, _ *text) (*text, error) {
				return new(text), r.rows.Messages.DeleteAll(ctx)
			}))
		}
		w.run("log", w.appending("last"))
		r.gets("last")
	})
}

// doubts counts the warnings about logs.
type doubts struct{ atomic.Int64 }

func (d *doubts) Write(line []byte) (int, error) {
	d.Add(int64(strings.Count(string(line), "may miss entries")))
	return len(line), nil
}

func TestEmptyStateRestartsNoLog(t *testing.T) {
	var warnings doubts
	inWorld(t, func(t *testing.T, w *world) {
		table := []*text{{Number: 1, Text: "1"}}
		w.logs.Store("log", func(_ context.Context, _ *room, req *livev1.After) (*livev1.Page, error) {
			return pageOf(table[req.GetAfter():]), nil
		})
		w.write("log", "a state")
		r := w.watchLog(livev1cajun.NewRoomPid(w.Node(0), "log"), 0)
		r.gets("1")
		for _, state := range []string{"", "another"} {
			w.write("log", state)
			r.gets()
		}
		if warnings.Load() != 1 {
			t.Errorf("%d warnings, want one", warnings.Load())
		}
		w.run("log", w.with(deleteRoom))
		r.gets("anew", "1")
	}, cajun.WithLogger(slog.New(slog.NewTextHandler(&warnings, nil))))
}

func TestSlowReadersHoldFewLargePages(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	inWorld(t, func(t *testing.T, w *world) {
		large := "1" + strings.Repeat(" ", 44<<20) // two have room
		w.logs.Store("log", func(_ context.Context, _ *room, req *livev1.After) (*livev1.Page, error) {
			if req.GetAfter() > 0 {
				return pageOf(nil), nil
			}
			return pageOf([]*text{{Number: 1, Text: large}}), nil
		})
		w.write("log", "a state")
		local := livev1cajun.NewRoomPid(w.Node(w.Owner(w.room("log"))), "log")
		var slow []*dispatch.Reader
		for _, after := range []int64{-1, -2} {
			read, _ := dispatch.CaptureRead(t.Context(), local.Messages, &livev1.After{After: after})
			r, err := dispatch.Watch(t.Context(), read, sleep.NewBell())
			if err != nil {
				t.Fatal(err)
			}
			defer r.Close()
			slow = append(slow, r)
		}
		during(moment)
		fast := w.watchLog(local, 0)
		fast.gets()
		during(5 * time.Second)
		fast.has("1")
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		for _, r := range slow {
			if u := r.Next(ctx); len(u.Payload) < len(large) {
				t.Errorf("a slow reader gets %d bytes, and %v", len(u.Payload), u.Err)
			}
		}
	})
}
