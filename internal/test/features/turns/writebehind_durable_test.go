package turns

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/guarantee"
	roomsv1 "github.com/cajun-go/cajun/internal/test/support/gen/rooms/v1"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/state"
)

// This file checks that nothing durable depends on a turn that can be lost.

// TestTurnWithOtherEffectsIsStored also checks that the earlier turns get their own commit, which the store cannot refuse with it.
func TestTurnWithOtherEffectsIsStored(t *testing.T) {
	for name, s := range map[string]roomScript{
		"a message":           func(ctx context.Context, r *room) error { return r.other("b").Note(ctx, &move{}) },
		"a message to itself": func(ctx context.Context, r *room) error { return r.me().Note(ctx, &move{}) },
		"a queue element":     func(ctx context.Context, r *room) error { return r.me().Job(ctx, &move{}) },
		"a row":               func(ctx context.Context, r *room) error { return r.rows.Entries.Append(ctx, new(roomsv1.Entry)) },
		"a timer of another actor": func(ctx context.Context, r *room) error {
			return cajun.Schedule(ctx, r.other("b").Tick, &move{}, cajun.Timer{Name: "t", After: time.Hour})
		},
		"an SQL statement": func(ctx context.Context, _ *room) error { return actor.Execute(ctx, state.Statement{SQL: "select 1"}) },
		"a unique value": func(_ context.Context, r *room) error {
			r.state.Name = new("mine")
			return nil
		},
		"a transaction": func(ctx context.Context, r *room) error {
			_, err := r.other("b").Add(ctx, &move{Points: 1})
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			withRooms(t, 2, func(w *rooms) {
				w.leaveUnstored("a", 1)
				w.call(w.room("a").Report, w.with(10, s))
				if got := slices.Compact(w.store.history("a")); !slices.Equal(got, []int64{1, 11}) {
					w.Errorf("the commits have stored %v, want 1 and 11", got)
				}
			})
		})
	}
}

func TestDeletionAndReleaseAreStored(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		w.call(w.room("a").Report, w.with(1, func(_ context.Context, r *room) error {
			r.state.Name = new("mine")
			return nil
		}))
		w.call(w.room("a").Report, w.with(1, func(_ context.Context, r *room) error {
			r.state.Name = nil
			return nil
		}))
		w.wantStored("a", 2)

		w.call(w.room("a").Report, w.with(1, func(ctx context.Context, r *room) error { return r.self.Delete(ctx) }))
		w.wantStored("a", 0)
	})
}

func TestRaisedCallIsStored(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		ctx := w.TB.Context()
		for i, raised := range []context.Context{cajun.WithLevel(ctx, guarantee.ExactlyOnce), cajun.WithIdempotencyKey(ctx, "key")} {
			_, err := w.room("a").Input(raised, &move{Points: 1})
			w.Must(err)
			w.wantStored("a", int64(i+1))
		}

		w.Must(w.room("a").Tick(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &move{Points: 1}))
		<-time.After(tick)
		w.wantStored("a", 3)
	})
}

// TestOtherWorkSeesOnlyStoredTurns gives each sort of work a script that compares the state of its room with the store.
func TestOtherWorkSeesOnlyStoredTurns(t *testing.T) {
	read := func(w *rooms, m *move) func(context.Context) error {
		return func(ctx context.Context) error {
			_, err := w.room("a").Get(ctx, m)
			return err
		}
	}
	for name, work := range map[string]func(*rooms, *move){
		"a call without the option": func(w *rooms, m *move) { w.call(w.room("a").Nudge, m) },
		"a message":                 func(w *rooms, m *move) { w.Must(w.room("a").Note(w.TB.Context(), m)) },
		"a queue element":           func(w *rooms, m *move) { w.Must(w.room("a").Job(w.TB.Context(), m)) },
		"a timer without the option": func(w *rooms, m *move) {
			w.call(w.room("a").Report, w.with(0, func(ctx context.Context, r *room) error {
				return cajun.Schedule(ctx, r.me().Note, m, cajun.Timer{Name: "t", After: tick})
			}))
		},
		"a read in a transaction": func(w *rooms, m *move) {
			w.call(w.room("b").Add, w.with(1, func(ctx context.Context, r *room) error {
				_, err := r.other("a").Get(ctx, m)
				return err
			}))
		},
		"a call with the option in a transaction": func(w *rooms, m *move) {
			w.call(w.room("b").Add, w.with(1, func(ctx context.Context, r *room) error {
				_, err := r.other("a").Report(ctx, m)
				return err
			}))
		},
		"Atomically": func(w *rooms, m *move) { w.Must(cajun.Atomically(w.TB.Context(), w.Client(), read(w, m))) },
		"a preview": func(w *rooms, m *move) {
			_, err := cajun.Preview(w.TB.Context(), w.Node(0), "look", read(w, m))
			w.Must(err)
		},
		"an approval": func(w *rooms, m *move) {
			w.Must(cajun.AtomicallyIf(w.TB.Context(), w.Node(0), "look", read(w, m), func(*cajun.Effect) error { return nil }))
		},
		"Atomically in a step": func(w *rooms, m *move) {
			w.start("b", func(p *cajun.Process[*room]) error {
				return p.Step("read", func(ctx context.Context, _ string) error { return cajun.Atomically(ctx, w.Node(0), read(w, m)) })
			})
		},
		"a read of a step": func(w *rooms, m *move) {
			w.start("b", func(p *cajun.Process[*room]) error {
				return p.Step("read", func(ctx context.Context, _ string) error { return read(w, m)(ctx) })
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			withRooms(t, 2, func(w *rooms) {
				var stored atomic.Int64
				stored.Store(-1)
				w.leaveUnstored("a", 1)
				work(w, w.with(0, func(context.Context, *room) error {
					stored.CompareAndSwap(-1, w.store.score("a"))
					return nil
				}))
				<-time.After(2 * tick)
				if got := stored.Load(); got != 1 {
					w.Errorf("the store had the score %d when the handler ran, want 1", got)
				}
			})
		})
	}
}

func TestCallOfHandlerWaitsForEarlierTurns(t *testing.T) {
	for name, method := range map[string]func(roomPid, context.Context, *move) (*score, error){
		"in its transaction": roomPid.Add, "a read": roomPid.Get, "outside of its transaction": roomPid.Nudge, "with the option": roomPid.Input,
	} {
		t.Run(name, func(t *testing.T) {
			withRooms(t, 1, func(w *rooms) {
				check := w.with(0, func(context.Context, *room) error {
					w.wantStored("a", 1)
					return nil
				})
				w.leaveUnstored("a", 1)
				w.call(w.room("a").Report, w.with(10, func(ctx context.Context, r *room) error {
					_, err := method(r.other("b"), ctx, check)
					return err
				}))
			})
		})
	}
}

func TestCallOfStepIsStored(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		w.start("b", func(p *cajun.Process[*room]) error {
			return p.Step("report", func(ctx context.Context, _ string) error {
				_, err := w.room("a").Report(ctx, &move{Points: 1})
				return errors.Join(err, w.room("a").Tick(ctx, &move{Points: 10}))
			})
		})
		w.wantStored("a", 11)
	})
}

// TestStepWithOlderCodeSeesOnlyStoredTurns has a step whose generated code is from before the option store_within.
func TestStepWithOlderCodeSeesOnlyStoredTurns(t *testing.T) {
	older := &cajun.Kind{Name: roomKind}
	for name, c := range map[string]struct {
		options cajun.MethodOptions
		stored  int64
	}{
		"Report": {cajun.MethodOptions{Delivery: guarantee.AtLeastOnce}, 11},
		"Get":    {cajun.MethodOptions{Delivery: guarantee.AtLeastOnce, NoSideEffects: true}, 1},
	} {
		method := cajun.NewMethod[*move, *score](older, name, c.options)
		for _, site := range []string{"local", "remote"} {
			t.Run(name+"/"+site, func(t *testing.T) {
				withRooms(t, 1, func(w *rooms) {
					from := w.Node(0)
					if site == "remote" {
						from = w.Client()
					}

					w.leaveUnstored("a", 1)
					w.start("b", func(p *cajun.Process[*room]) error {
						return p.Step("call", func(ctx context.Context, _ string) error {
							_, err := method.Call(ctx, cajun.NewPid(from, older, "a"), &move{Points: 10})
							return err
						})
					})
					w.wantStored("a", c.stored)
				})
			})
		}
	}
}

func TestWaitEndsWithStoredState(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		var stored atomic.Int64
		w.start("a", func(p *cajun.Process[*room]) error {
			cajun.Wait(p, "three", time.Hour, func(r *room) (bool, bool) { return true, r.state.GetScore() == 3 })
			return p.Step("pay", func(context.Context, string) error {
				stored.Store(w.store.score("a"))
				return nil
			})
		})
		w.leaveUnstored("a", 1)
		w.leaveUnstored("a", 1)

		w.call(w.room("a").Report, &move{Points: 1})
		w.wantStored("a", 3)
		w.call(w.room("a").Report, &move{Points: 1}) // the workflow must not miss the state before
		<-time.After(tick)
		if got := stored.Load(); got < 3 {
			w.Errorf("the store had the score %d when the workflow went on", got)
		}
	})
}

func TestWatchOfWriteBehindLog(t *testing.T) {
	t.Run("in the state", func(t *testing.T) {
		withRooms(t, 1, func(w *rooms) {
			shown := followScores(w, cajun.Watch(w.TB.Context(), w.room("a").Log, &move{}))
			<-time.After(tick)
			w.store.stall(time.Second)
			w.leaveUnstored("a", 1)
			<-time.After(900 * time.Millisecond)
			if shown.get() != 0 {
				w.Error("the watch shows an entry that is not stored")
			}
			<-time.After(time.Second)
			if shown.get() != 1 {
				w.Error("the watch does not show the stored entry")
			}
		})
	})
	t.Run("in rows", func(t *testing.T) {
		withRooms(t, 1, func(w *rooms) {
			shown := followScores(w, cajun.Watch(w.TB.Context(), w.room("a").Log, &move{Script: "rows"}))
			<-time.After(tick)
			w.leaveUnstored("a", 1)
			<-time.After(tick)
			w.wantStored("a", 0)
			if shown.get() != 1 {
				w.Error("the watch does not show the state")
			}
		})
	})
}

func TestImportSeesOnlyStoredTurns(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		w.call(w.room("a").Add, &move{Points: 1})
		options := bulk.Options{Kind: roomKind, Update: true, Folder: w.TempDir()}
		checked, err := bulk.Check(w.TB.Context(), w.Node(0), strings.NewReader("key,score\na,50\n"), options)
		w.Must(err)
		defer checked.Close()

		w.leaveUnstored("a", 1)
		_, err = checked.Apply(w.TB.Context())
		if !errors.Is(err, bulk.ErrIncomplete) {
			w.Errorf("the import of an actor that has changed since its check returns %v", err)
		}
		w.wantStored("a", 2)
	})
}

func TestExportHasOnlyStoredTurns(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		w.call(w.room("a").Add, &move{Points: 70001})
		w.leaveUnstored("a", 1)

		var file strings.Builder
		w.Must(bulk.Export(w.TB.Context(), w.Node(0), bulk.Actor(roomKind, "a"), &file, bulk.ExportOptions{}))
		if !strings.Contains(file.String(), `"70001"`) {
			w.Errorf("the export lacks the stored score: %s", file.String())
		}
		w.wantStored("a", 70001)
	})
}

// TestCalleeCannotStoreWhatIsLost passes the state in a request to a method with store_within, whose handler stores it in a message.
func TestCalleeCannotStoreWhatIsLost(t *testing.T) {
	withRooms(t, 2, func(w *rooms) {
		w.leaveUnstored("a", 7)
		w.call(w.room("a").Report, w.with(0, func(ctx context.Context, r *room) error {
			seen := &move{Points: r.state.GetScore()}
			_, err := r.other("b").Input(ctx, w.with(0, func(ctx context.Context, r *room) error { return r.me().Note(ctx, seen) }))
			return err
		}))
		<-time.After(2 * tick)
		w.wantStored("b", 7)

		w.killOwner("a")
		w.wantScore("a", 7)
	})
}
