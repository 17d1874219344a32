package turns

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/sleep"
	livev1 "github.com/cajun-go/cajun/internal/test/support/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/live/v1/livev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// watchLog collects the entries of a log without their spaces, and its errors.
func (w *liveRooms) watchLog(of livev1cajun.RoomPid, after int64) *watchReader {
	r := &watchReader{t: w.TB}
	var loop sync.WaitGroup
	loop.Go(func() {
		for page, err := range cajun.Watch(w.TB.Context(), of.Messages, &livev1.After{After: after}) {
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
	w.Cleanup(loop.Wait)
	return r
}

// appending returns a request that adds entries to a log.
func (w *liveRooms) appending(entries ...string) *liveText {
	return w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
		for _, entry := range entries {
			if err := r.rows.Messages.Append(ctx, &liveText{Text: entry}); err != nil {
				return nil, err
			}
		}
		return new(liveText), nil
	})
}

// viewer returns a room on another node that shows the room "log".
func (w *liveRooms) viewer() (key string) {
	for key = "viewer"; ; key += "+" {
		w.write(key, "a state")
		if w.Owner(w.room(key)) != w.Owner(w.room("log")) {
			break
		}
	}
	w.logs.Store(key, func(ctx context.Context, r *liveRoom, req *livev1.After) (*livev1.Page, error) {
		return r.other("log").Messages(ctx, req)
	})
	return key
}

func TestLargePageStopsNoLog(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		w.logs.Store("log", func(ctx context.Context, r *liveRoom, req *livev1.After) (*livev1.Page, error) {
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
			harness.Pass(3 * time.Second)
			r.has(want...)
		}
	})
}

func deleteRoom(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
	return new(liveText), r.self.Delete(ctx)
}

func TestLogBeginsAnew(t *testing.T) {
	for name, renew := range map[string]func(w *liveRooms, fill *liveText){
		"handler": func(w *liveRooms, fill *liveText) {
			w.run("log", w.with(deleteRoom))
			harness.Pass(time.Second)
			w.run("log", fill)
		},
		"ttl": func(w *liveRooms, fill *liveText) {
			w.Advance(30 * time.Hour)
			w.run("log", fill)
		},
		"one transaction": func(w *liveRooms, fill *liveText) {
			w.run("other", w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
				if _, err := r.other("log").Write(ctx, w.with(deleteRoom)); err != nil {
					return nil, err
				}
				return r.other("log").Write(ctx, fill)
			}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			withLiveRooms(t, func(t *testing.T, w *liveRooms) {
				w.run("log", w.appending("1", "2"))
				direct := w.watchLog(w.room("log"), 0)
				indirect := w.watchLog(w.room(w.viewer()), 0)
				tail := w.watchLog(w.room("log"), 2)
				harness.Pass(time.Second)
				renew(w, w.appending("a", "b"))
				harness.Pass(time.Second)
				w.Kill(w.Owner(w.room("log")))
				w.run("log", w.appending("c"))
				harness.Pass(10 * time.Second)
				direct.has("1", "2", "anew", "a", "b", "c")
				indirect.has("1", "2", "anew", "a", "b", "c")
				tail.has("anew", "c")
			})
		})
	}
}

func TestLogThatKeepsItsNumbersGoesOn(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		w.run("log", w.appending("1"))
		viewer := w.viewer()
		r := w.watchLog(w.room(viewer), 0)
		r.gets("1")
		w.run(viewer, w.with(deleteRoom))
		for _, n := range []int{1, 200} { // many rows leave with their generation
			w.run("log", w.appending(make([]string, n)...))
			harness.Pass(10 * time.Second)
			r.has(make([]string, n)...)
			w.run("log", w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
				return new(liveText), r.rows.Messages.DeleteAll(ctx)
			}))
		}
		w.run("log", w.appending("last"))
		r.gets("last")
	})
}

func TestEmptyStateRestartsNoLog(t *testing.T) {
	var log harness.Log
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		table := []*liveText{{Number: 1, Text: "1"}}
		w.logs.Store("log", func(_ context.Context, _ *liveRoom, req *livev1.After) (*livev1.Page, error) {
			return pageOf(table[req.GetAfter():]), nil
		})
		w.write("log", "a state")
		r := w.watchLog(livev1cajun.NewRoomPid(w.Node(0), "log"), 0)
		r.gets("1")
		for _, state := range []string{"", "another"} {
			w.write("log", state)
			r.gets()
		}
		if warnings := linesWith(&log, "may miss entries"); len(warnings) != 0 {
			t.Errorf("%d warnings, want none", len(warnings))
		}
		w.run("log", w.with(deleteRoom))
		r.gets("anew", "1")
	}, log.Option())
}

func TestSlowReadersHoldFewLargePages(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		large := "1" + strings.Repeat(" ", 44<<20) // two have room
		w.logs.Store("log", func(_ context.Context, _ *liveRoom, req *livev1.After) (*livev1.Page, error) {
			if req.GetAfter() > 0 {
				return pageOf(nil), nil
			}
			return pageOf([]*liveText{{Number: 1, Text: large}}), nil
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
		harness.Pass(moment)
		fast := w.watchLog(local, 0)
		fast.gets()
		harness.Pass(5 * time.Second)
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
