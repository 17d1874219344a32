package turns

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	clubv1 "github.com/cajun-go/cajun/internal/test/support/gen/club/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/club/v1/clubv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/rowadmin"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// previewedRooms has a node that hosts rooms, and one that knows them only by their schema.
type previewedRooms struct {
	*harness.World
	rowadmin.Club
	host, other *cajun.Node
	// timeout replaces that of the method, unless it is 0.
	timeout time.Duration
}

// roomyStore gives a store the limits of PostgreSQL for rows, and statements, which only previews have.
func roomyStore(store state.Store) state.Store {
	return statetest.Wrap(store, statetest.Hooks{Limits: func(l state.Limits) state.Limits {
		l.Statements = 10
		l.CollectionRows = 20_000
		l.Bytes = 8 << 20
		return l
	}})
}

// inPreviewedRooms runs a test in fake time. The room "go" has 20 messages.
func inPreviewedRooms(t *testing.T, test func(*previewedRooms)) {
	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 0, cajun.WithState(roomyStore(memstate.New())))
		s := &previewedRooms{World: &harness.World{TB: t, Cluster: c}}
		s.host, s.other = c.Node(c.Add(s.Host())), c.Node(c.Add())
		time.Sleep(1234567 * time.Microsecond)
		s.Fill(t, s.host, "go", 20)
		test(s)
	})
}

func (s *previewedRooms) try(r *clubv1.RunRequest, approved string) effect.TryResult {
	s.Helper()
	kind, err := extend.Engine(s.other).Kind(s.TB.Context(), clubv1cajun.RoomKind)
	if err != nil {
		s.Fatal(err)
	}
	m, _ := kind.Method("Run")
	if s.timeout > 0 {
		m.Spec().Options.Timeout = s.timeout
	}
	c := effect.Proposal{Kind: kind, Method: m, Key: "go", Request: m.NewRequest(false), Approved: approved}
	encoded, _ := proto.Marshal(r)
	if err := proto.Unmarshal(encoded, c.Request); err != nil {
		s.Fatal(err)
	}
	result, err := engine.PartsOf(extend.Engine(s.other)).Effects().Try(s.TB.Context(), c)
	if err != nil {
		s.Fatal(err)
	}
	return result
}

// lines returns the changes of the only actor of an effect.
func lines(e *cajun.Effect) string {
	return strings.TrimSpace(strings.ReplaceAll(strings.TrimPrefix(e.GetText(), "club.v1.Room/go\n"), "\n  ", "\n"))
}

func text(number int64, text string) *clubv1.Message {
	return &clubv1.Message{Number: number, Author: "ann", Text: text}
}

// post appends a message, notes its number in a row and in the state, and keeps the last 10 messages.
func post(ctx context.Context, r *rowadmin.Room) error {
	m, err := r.Post(ctx, &clubv1.Message{Author: "bob"})
	r.State.PinnedMessage = m.GetNumber()
	return errors.Join(err, r.Messages.UpTo(m.GetNumber()-10).DeleteAll(ctx))
}

func TestRowsInPreviews(t *testing.T) {
	inPreviewedRooms(t, func(s *previewedRooms) {
		s.Club.Run(s, s.host, "go", func(ctx context.Context, r *rowadmin.Room) error {
			return errors.Join(r.Written.Put(ctx, &clubv1.Written{Author: "ann", AtNumber: 300}, &clubv1.Written{Author: "b\x01", AtNumber: 1}),
				r.Invitations.Put(ctx, &clubv1.Invitation{Team: "a", Mail: "secret"}), r.Reports.Put(ctx, text(1, "secret one")),
				r.Visits.Put(ctx, &clubv1.Visit{At: timestamppb.New(time.Unix(5, 0))}))
		})
		for want, f := range map[string]rowadmin.Function{
			`messages[9].text: "m9" → "b"`: func(ctx context.Context, r *rowadmin.Room) error {
				return r.Messages.Put(ctx, text(9, "a"), text(9, "b"), text(10, "x"), text(10, "m10"))
			},
			"messages[2]: - {\"number\":\"2\",\"author\":\"ann\",\"text\":\"m2\"}\nmessages[50]: + {\"number\":\"50\"}": func(ctx context.Context, r *rowadmin.Room) error {
				return errors.Join(r.Messages.Put(ctx, &clubv1.Message{Number: 50}, text(51, ""), text(2, "x")), r.Messages.Delete(ctx, 51),
					r.Messages.Delete(ctx, 2), r.Messages.Delete(ctx, 99))
			},
			"messages[from 3 up to 12]: - (all rows)\nmessages[from 19]: - (all rows)\nmessages[5]: + {\"number\":\"5\"}": func(ctx context.Context, r *rowadmin.Room) error {
				return errors.Join(r.Messages.Put(ctx, text(4, "void"), text(5, "void")), r.Messages.After(18).DeleteAll(ctx),
					r.Messages.From(3).Before(8).DeleteAll(ctx), r.Messages.From(8).UpTo(12).DeleteAll(ctx), r.Messages.Put(ctx, &clubv1.Message{Number: 5}))
			},
			`written["ann"]: - (all rows)`:         func(ctx context.Context, r *rowadmin.Room) error { return r.Written.Of("ann").DeleteAll(ctx) },
			`written[up to "b\x01"]: - (all rows)`: func(ctx context.Context, r *rowadmin.Room) error { return r.Written.UpTo("b\x01").DeleteAll(ctx) },
			`written[after "ann" before "c"]: - (all rows)`: func(ctx context.Context, r *rowadmin.Room) error {
				return r.Written.After("ann").Before("c").DeleteAll(ctx)
			},
			`written[from "ann", 256 up to "ann", 511]: - (all rows)`: func(ctx context.Context, r *rowadmin.Room) error {
				return r.Written.Of("ann").After(255).UpTo(511).DeleteAll(ctx)
			},
			"visits[before now-24h]: - (all rows)": func(ctx context.Context, r *rowadmin.Room) error {
				return r.Visits.UpTo(cajun.Now(ctx).Add(-24 * time.Hour)).DeleteAll(ctx)
			},
			"messages: - (all rows)": func(ctx context.Context, r *rowadmin.Room) error { return r.Messages.DeleteAll(ctx) },
			"is deleted, with its timers and processes\nmessages: - (all rows)\nwritten: - (all rows)\ninvitations: - (all rows)\n" +
				"reports: (hidden) → (hidden)\nvisits: - (all rows)": func(ctx context.Context, r *rowadmin.Room) error { return r.Self.Delete(ctx) },
			"pinned_message: 0 → next\nmessages[up to next-10]: - (all rows)\n" + `messages[next]: + {"number":"next","sent":now,"author":"bob"}` +
				"\n" + `written["bob", next]: + {"author":"bob","at_number":"next"}`: post,
			// An amount is no number of a row.
			"cents: 0 → 21\n" + `messages[next]: + {"number":"next"}` + "\n" + `messages[next+1]: + {"number":"next+1"}`: func(ctx context.Context, r *rowadmin.Room) error {
				r.State.Cents = 21
				return errors.Join(r.Messages.Append(ctx, new(clubv1.Message)), r.Messages.Append(ctx, new(clubv1.Message)))
			},
			"messages[1].address: (hidden) → (hidden)\n" + `invitations["a", (hidden)].role: ROLE_UNSPECIFIED → ROLE_ADMIN` + "\n" +
				`invitations["b", (hidden)]: + {"team":"b","mail":(hidden)}` + "\nreports: (hidden) → (hidden)\n" +
				`runs "insert" with [(hidden), (hidden), (hidden), "open"]`: func(ctx context.Context, r *rowadmin.Room) error {
				m := text(1, "m1")
				m.Address = "10.0.0.1"
				return errors.Join(r.Messages.Put(ctx, m), r.Invitations.Put(ctx, &clubv1.Invitation{Team: "a", Mail: "secret", Role: 2},
					&clubv1.Invitation{Team: "b", Mail: "eve@example.com"}), r.Reports.Delete(ctx, 1),
					actor.Execute(ctx, state.Statement{SQL: "insert", Args: bytes.Split([]byte("10.0.0.1,to eve@example.com,secret one,open"), []byte(","))}))
			},
			`invitations[from "a", (hidden) up to "a"]: - (all rows)`: func(ctx context.Context, r *rowadmin.Room) error {
				return r.Invitations.Of("a").From("sec").DeleteAll(ctx)
			},
		} {
			r := s.Request(f)
			if e := s.try(r, "").Effect; lines(e) != want || e.GetId() == "" {
				s.Errorf("the preview is\n%s\nwant\n%s", e.GetText(), want)
			}
		}
	})
}

func TestApprovalSurvivesAppends(t *testing.T) {
	inPreviewedRooms(t, func(s *previewedRooms) {
		r := s.Request(post)
		id := s.try(r, "").Effect.GetId()
		for range 3 {
			s.Club.Run(s, s.host, "go", post)
		}
		time.Sleep(time.Minute)
		result := s.try(r, id)
		if !result.IsStored {
			s.Fatalf("the approval has not survived:\n%s", result.Effect.GetText())
		}
		if len(result.Existed) != 1 || len(result.Exists) != 1 {
			s.Errorf("the room existed as %v, and exists as %v", result.Existed, result.Exists)
		}
	})
}

// TestOriginOfANumberDecides has fields whose names say the opposite of what they hold. The next number is 21.
func TestOriginOfANumberDecides(t *testing.T) {
	var chosen int64
	for want, c := range map[string]struct {
		set     func(ctx context.Context, r *rowadmin.Room, number int64) error
		isBound bool
	}{
		"cents: 0 → next": {func(_ context.Context, r *rowadmin.Room, n int64) error { r.State.Cents = n; return nil }, false},
		"cents: 0 → now+15m": {func(ctx context.Context, r *rowadmin.Room, _ int64) error {
			r.State.Cents = cajun.Now(ctx).Unix() + 900
			return nil
		}, false},
		"pinned_message: 0 → 21": {func(_ context.Context, r *rowadmin.Room, _ int64) error { r.State.PinnedMessage = chosen; return nil }, true},
		"messages[up to 11]": {func(ctx context.Context, r *rowadmin.Room, _ int64) error {
			return r.Messages.UpTo(chosen - 10).DeleteAll(ctx)
		}, true},
		`written["b", 21]`: {func(ctx context.Context, r *rowadmin.Room, n int64) error {
			return r.Written.Put(ctx, &clubv1.Written{Author: "a", AtNumber: n}, &clubv1.Written{Author: "b", AtNumber: chosen})
		}, true},
		"cents: 0 → 21": {func(_ context.Context, r *rowadmin.Room, n int64) error {
			r.State.Cents = n
			if n != chosen {
				return errors.New("the log has a gap")
			}
			return nil
		}, true},
	} {
		inPreviewedRooms(t, func(s *previewedRooms) {
			r := s.Request(func(ctx context.Context, r *rowadmin.Room) error {
				m := text(0, "")
				return errors.Join(r.Messages.Append(ctx, m), c.set(ctx, r, m.GetNumber()))
			})
			chosen = 21
			e := s.try(r, "").Effect
			s.Fill(s, s.host, "go", 1)
			time.Sleep(7 * time.Second)
			chosen++
			if stored := s.try(r, e.GetId()).IsStored; stored == c.isBound || e.GetId() == "" || !strings.Contains(e.GetText(), want) {
				s.Errorf("stored: %v, with this preview, which should have %s:\n%s", stored, want, e.GetText())
			}
			s.Club.Run(s, s.host, "go", func(ctx context.Context, r *rowadmin.Room) error {
				m := text(0, "")
				if err := r.Messages.Append(ctx, m); err != nil || m.GetNumber() > 23 {
					return fmt.Errorf("a probe has left a gap before %d: %v", m.GetNumber(), err)
				}
				return nil
			})
		})
	}
}

// TestApprovalBindsRows changes one thing between the preview and the approval.
func TestApprovalBindsRows(t *testing.T) {
	inPreviewedRooms(t, func(s *previewedRooms) {
		s.Club.Run(s, s.host, "go", func(ctx context.Context, r *rowadmin.Room) error {
			return r.Invitations.Put(ctx, &clubv1.Invitation{Team: "a", Mail: "z"})
		})
		var n int64
		for name, f := range map[string]rowadmin.Function{
			"the value of an appended row": func(ctx context.Context, r *rowadmin.Room) error {
				return r.Messages.Append(ctx, text(0, fmt.Sprint(n)))
			},
			"the key of a row":     func(ctx context.Context, r *rowadmin.Room) error { return r.Messages.Put(ctx, text(100+n, "")) },
			"the limit of a range": func(ctx context.Context, r *rowadmin.Room) error { return r.Messages.UpTo(5 + n).DeleteAll(ctx) },
			"the number of kept rows": func(ctx context.Context, r *rowadmin.Room) error {
				return errors.Join(r.Messages.Append(ctx, text(0, "")), r.Messages.UpTo(12+n).DeleteAll(ctx))
			},
			"a hidden key": func(ctx context.Context, r *rowadmin.Room) error {
				return r.Invitations.Put(ctx, &clubv1.Invitation{Mail: fmt.Sprint(n)})
			},
			"a hidden limit": func(ctx context.Context, r *rowadmin.Room) error {
				return r.Invitations.Of("a").From(fmt.Sprint(n)).DeleteAll(ctx)
			},
			"a hidden collection": func(ctx context.Context, r *rowadmin.Room) error {
				return r.Reports.Append(ctx, text(0, fmt.Sprint(n)))
			},
		} {
			r := s.Request(f)
			n = 0
			id := s.try(r, "").Effect.GetId()
			n = 1
			if id == "" || s.try(r, id).IsStored {
				s.Errorf("the approval %q does not bind %s", id, name)
			}
		}
		r := s.Request(func(ctx context.Context, r *rowadmin.Room) error { return r.Messages.Put(ctx, text(7, "mine")) })
		first := s.try(r, "")
		s.Club.Run(s, s.host, "go", func(ctx context.Context, r *rowadmin.Room) error { return r.Messages.Put(ctx, text(7, "yours")) })
		if s.try(r, first.Effect.GetId()).IsStored {
			s.Error("the approval does not bind the old value of a row")
		}
		// The approval is erased when such an actor is deleted.
		if len(first.Existed) != 1 || len(first.Exists) != 1 {
			s.Errorf("a room with only rows existed as %v, and exists as %v", first.Existed, first.Exists)
		}
	})
}

// TestLimitFromRequest checks that a limit that the caller has named stays as it is.
func TestLimitFromRequest(t *testing.T) {
	inPreviewedRooms(t, func(s *previewedRooms) {
		r := s.Request(func(ctx context.Context, r *rowadmin.Room) error {
			return errors.Join(r.Messages.UpTo(r.Argument).DeleteAll(ctx), r.Messages.Append(ctx, text(0, "")))
		})
		r.Argument = 15
		e := s.try(r, "").Effect
		s.Fill(s, s.host, "go", 2)
		if !strings.Contains(e.GetText(), "messages[up to 15]") || !s.try(r, e.GetId()).IsStored {
			s.Errorf("the approval has not survived:\n%s", e.GetText())
		}
	})
}

func TestPreviewOfManyRows(t *testing.T) {
	inPreviewedRooms(t, func(s *previewedRooms) {
		e := s.try(s.Request(func(ctx context.Context, r *rowadmin.Room) (err error) {
			for i := 0; i < 20_000 && err == nil; i++ {
				err = r.Messages.Append(ctx, new(clubv1.Message))
			}
			return err
		}), "").Effect
		if e.GetId() != "" || proto.Size(e) > 20_000 || !strings.Contains(e.GetText(), "and 19900 more changes of rows\nNobody can approve") {
			s.Errorf("the effect has the ID %q and %d bytes:\n%.10000s", e.GetId(), proto.Size(e), e.GetText())
		}
	})
}

func TestEachRunHasTheTimeout(t *testing.T) {
	inPreviewedRooms(t, func(s *previewedRooms) {
		s.timeout = 3 * time.Second
		e := s.try(s.Request(func(ctx context.Context, r *rowadmin.Room) error {
			time.Sleep(2 * time.Second)
			return post(ctx, r)
		}), "").Effect
		if !strings.Contains(e.GetText(), "pinned_message: 0 → next") {
			s.Errorf("the probe has failed:\n%s", e.GetText())
		}
	})
}

func TestAmountThatLooksLikeATimeIsBound(t *testing.T) {
	for _, rise := range []int64{0, 7, 8} {
		inPreviewedRooms(t, func(s *previewedRooms) {
			amount := time.Now().Unix() - 3600
			r := s.Request(func(_ context.Context, r *rowadmin.Room) error { r.State.Cents = amount; return nil })
			e := s.try(r, "").Effect
			if lines(e) != fmt.Sprint("cents: 0 → ", amount) {
				s.Errorf("the preview is %s", lines(e))
			}
			time.Sleep(7 * time.Second)
			amount += rise
			if stored := s.try(r, e.GetId()).IsStored; stored != (rise == 0) {
				s.Errorf("an amount that has risen by %d is stored: %v", rise, stored)
			}
		})
	}
}
