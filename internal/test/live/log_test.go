package live

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	livev1 "github.com/cajun-go/cajun/internal/test/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/gen/live/v1/livev1cajun"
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
		if w.write(key, "a state"); w.Owner(w.room(key)) != w.Owner(w.room("log")) {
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
			w.Advance(72 * time.Hour)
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
				direct, indirect, tail := w.watchLog(w.room("log"), 0), w.watchLog(w.room(w.viewer()), 0), w.watchLog(w.room("log"), 2)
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
