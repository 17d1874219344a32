package turns

import (
	"cmp"
	"context"
	cryptorand "crypto/rand"
	"errors"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// previewLab is a cluster of three nodes that host the actors of a lab, and a fourth one that knows them only by their schemas.
type previewLab struct {
	*harness.World
	lab   *dryrun.Lab
	store *countingStore
}

// countingStore counts the commits that write accounts.
type countingStore struct {
	commits atomic.Int64
}

func (s *countingStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit, Limits: s.limits})
}

func (s *countingStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if slices.ContainsFunc(commits, func(c state.Commit) bool { return c.Actor.Shard.Kind == labv1cajun.AccountKind && !c.Check }) {
		s.commits.Add(1)
	}
	return next(ctx, commits)
}

func (s *countingStore) limits(limits state.Limits) state.Limits {
	limits.Statements = 10 // which only previews have
	return limits
}

// inLab runs a test in fake time. Alice has 500 cents.
func inLab(t *testing.T, scripts map[string]dryrun.Script, test func(*previewLab)) {
	bubble.Test(t, func(t *testing.T) {
		s := &previewLab{lab: &dryrun.Lab{Scripts: scripts}, store: new(countingStore)}
		s.World = &harness.World{TB: t, Cluster: cajuntest.Start(t, 0, cajun.WithState(s.store.wrap(memstate.New())))}
		for range 3 {
			s.Add(s.lab.Host())
		}
		s.Add()
		time.Sleep(1234567 * time.Microsecond)
		dryrun.Put(t, s.Node(0), "alice", 500)
		test(s)
	})
}

// call describes a call, such as "Account/alice Pay {}", for a node.
func (s *previewLab) call(node int, line string) effect.Proposal {
	s.Helper()
	words := strings.SplitN(line, " ", 3)
	name, key, _ := strings.Cut(words[0], "/")
	kind, err := extend.Engine(s.Node(node)).Kind(s.TB.Context(), "lab.v1."+name)
	if err != nil {
		s.Fatal(err)
	}
	m, _ := kind.Method(words[1])
	c := effect.Proposal{Kind: kind, Method: m, Key: key, Request: m.NewRequest(false), Principal: "ann"}
	if err := protojson.Unmarshal([]byte(words[2]), c.Request); err != nil {
		s.Fatal(err)
	}
	return c
}

func (s *previewLab) try(node int, line, approved string) (effect.TryResult, error) {
	c := s.call(node, line)
	c.Approved = approved
	return engine.PartsOf(extend.Engine(s.Node(node))).Effects().Try(s.TB.Context(), c)
}

// preview returns the effect of a call, and checks that nothing is stored.
func (s *previewLab) preview(line string) *cajun.Effect {
	s.Helper()
	before := s.store.commits.Load()
	result, err := s.try(3, line, "")
	time.Sleep(3 * time.Second)
	if err != nil || result.IsStored || s.store.commits.Load() != before {
		s.Fatalf("%s: %v, with %d commits", line, err, s.store.commits.Load()-before)
	}
	return result.Effect
}

// approve makes an approved call through another node than that of preview.
func (s *previewLab) approve(line, id string) effect.TryResult {
	s.Helper()
	result, err := s.try(1, line, id)
	if err != nil {
		s.Fatalf("%s: %v", line, err)
	}
	return result
}

func (s *previewLab) get(key string) *labv1.State { return dryrun.Get(s.TB, s.Node(3), key) }

func run(script string) string { return `Account/alice Run {"name":"` + script + `"}` }

const pay = `Account/alice Pay {"to":"bob","cents":100}`

func scripts() map[string]dryrun.Script {
	hello := &labv1.Script{Text: "hello"}
	return map[string]dryrun.Script{
		"fields": func(_ context.Context, a *dryrun.Account, _ string) error {
			a.State.Log = []string{"x\nlab.v1.Account/bob"}
			a.State.Items = map[string]int32{"lamp": 2}
			a.State.Pin = "4711"
			a.State.Inner = &labv1.State{Cents: 1, Pin: "4712"}
			return nil
		},
		"calls": func(ctx context.Context, a *dryrun.Account, _ string) error {
			_, first := a.Other("bob").Run(ctx, hello)
			_, second := a.Other("bob").Run(ctx, &labv1.Script{Name: "publish"})
			_, _ = a.Other("carol").Pay(ctx, &labv1.PayRequest{To: "bob", Cents: 1}) // fails
			return errors.Join(first, second, a.Other("dave").Tell(ctx, hello), a.Other("dave").Ship(ctx, hello))
		},
		"publish": func(ctx context.Context, a *dryrun.Account, _ string) error { return a.Changes.Publish(ctx, a.State) },
		"timers": func(ctx context.Context, a *dryrun.Account, _ string) error {
			tell := a.Other("alice").Tell
			return errors.Join(cajun.Schedule(ctx, tell, hello, cajun.Timer{Name: "a", After: time.Hour, Every: 90 * time.Minute}),
				cajun.Schedule(ctx, tell, hello, cajun.Timer{Name: "b", At: time.Now().Add(48 * time.Hour)}),
				cajun.Schedule(ctx, tell, hello, cajun.Timer{Name: "c", At: time.Date(2030, 1, 2, 3, 4, 0, 0, time.UTC)}),
				cajun.Schedule(ctx, a.Other("bob").Tell, hello, cajun.Timer{Name: "d e", Cron: "0 2 * * *", Zone: "UTC"}),
				cajun.Unschedule(ctx, a.Other("alice"), "f"))
		},
		"delete": func(ctx context.Context, a *dryrun.Account, _ string) error {
			return errors.Join(cajun.Schedule(ctx, a.Other("alice").Tell, hello, cajun.Timer{Name: "a"}), a.Self.Delete(ctx))
		},
		"now": func(_ context.Context, a *dryrun.Account, _ string) error {
			a.State.Changed, a.State.ExpiresUnix = timestamppb.Now(), time.Now().Add(15*time.Minute).Unix()
			a.State.Log = []string{time.Now().Format(time.RFC3339), time.Now().Add(-30 * time.Second).Format(time.RFC3339Nano)}
			return nil
		},
		"sql": func(ctx context.Context, a *dryrun.Account, _ string) error {
			a.State.Pin = "4711"
			return actor.Execute(ctx, state.Statement{SQL: "insert into t\n  values ($1, $2, $3, $4)",
				Args: [][]byte{[]byte("a"), nil, []byte("4711"), []byte(`{"pin":"4711"}`)}})
		},
		"OnActivate new": func(ctx context.Context, a *dryrun.Account, _ string) error {
			return cajun.Schedule(ctx, a.Other("new").Tell, hello, cajun.Timer{Name: "welcome", After: time.Second})
		},
	}
}

// TestEffects previews calls, and stores them with their IDs some minutes later.
func TestEffects(t *testing.T) {
	const alice, bob, hello = "lab.v1.Account/alice\n", "lab.v1.Account/bob\n", ` {"text":"hello"}` + "\n"
	for line, want := range map[string]string{
		pay: alice + "  cents: 500 → 400\n" + bob + "  cents: 0 → 100\n",
		run("fields"): alice + `  log: + "x\nlab.v1.Account/bob"
  items["lamp"]: + 2
  inner: + {"cents":"1","pin":(hidden)}
  pin: (hidden) → (hidden)
`,
		run("calls"): alice + "  sends lab.v1.Account/dave Tell" + hello + "  starts the process lab.v1.Account/dave Ship" + hello +
			bob + "  log: + \"hello\"\n  publishes events\n",
		run("timers"): alice + "  sets the timer a in 1h, every 1h30m: lab.v1.Account/alice Tell" + hello +
			"  sets the timer b at now+48h: lab.v1.Account/alice Tell" + hello + "  sets the timer c at 2030-01-02T03:04:00Z: lab.v1.Account/alice Tell" + hello +
			`  sets the timer "d e" on "0 2 * * * UTC": lab.v1.Account/bob Tell` + hello + "  removes the timer f of lab.v1.Account/alice\n",
		run("delete"): alice + "  is deleted, with its timers and processes\n  cents: 500 → 0\n",
		run("now"):    alice + "  log: + now\n  log: + now-30s\n  changed: + now\n  expires_unix: 0 → now+15m (unix)\n",
		`Account/alice Put {"cents":500,"changed":"2000-01-01T00:00:01.234567Z"}`: alice + "  changed: + \"2000-01-01T00:00:01.234567Z\"\n",
		`Account/alice Tell {"text":"hello"}`:                                     alice + "  log: + \"hello\"\n",
		`Account/alice Ship {"text":"hello"}`:                                     alice + "  starts the process lab.v1.Account/alice Ship" + hello,
		`Account/new Put {}`:                                                      "lab.v1.Account/new\n  sets the timer welcome in 1s: lab.v1.Account/new Tell" + hello,
	} {
		t.Run(line, func(t *testing.T) {
			inLab(t, scripts(), func(s *previewLab) {
				textOf := func(e *cajun.Effect) string {
					return regexp.MustCompile(`\(9\d{8}\)`).ReplaceAllString(e.GetText(), "(unix)")
				}
				e := s.preview(line)
				if textOf(e) != want || (strings.Contains(e.String(), "471") && !strings.Contains(e.GetId(), "471")) {
					s.Errorf("got\n%swant\n%s", e.GetText(), want)
				}
				time.Sleep(3*time.Minute + 17*time.Second)
				if result := s.approve(line, e.GetId()); !result.IsStored || textOf(result.Effect) != want {
					s.Errorf("after the approval: %+v", result)
				}
			})
		})
	}
}

func TestStatementsAndLaterWork(t *testing.T) {
	inLab(t, scripts(), func(s *previewLab) {
		if got := s.preview(run("sql")).GetText(); !strings.HasSuffix(got, `runs "insert into t values ($1, $2, $3, $4)" with ["a", null, (hidden), (hidden)]`+"\n") {
			s.Error(got)
		}
		for _, line := range []string{run("calls"), `Account/new Put {}`} {
			s.approve(line, s.preview(line).GetId())
			time.Sleep(2 * time.Second)
		}
		if dave, fresh := s.get("dave").GetLog(), s.get("new").GetLog(); len(dave) != 2 || len(fresh) != 1 {
			s.Errorf("the message and the process have written %q, and the timer of OnActivate %q", dave, fresh)
		}
	})
}

// TestRefusals checks what nobody can undo. The handlers ignore the errors.
func TestPreviewRefusals(t *testing.T) {
	inLab(t, map[string]dryrun.Script{
		"print": func(ctx context.Context, a *dryrun.Account, _ string) error {
			a.State.Cents++
			_, _ = labv1cajun.NewPrinterPid(a.Self, "p").Print(ctx, new(labv1.PrintRequest))
			return nil
		},
		"watch": func(ctx context.Context, a *dryrun.Account, _ string) error {
			_, _ = a.Other("carol").Watch(ctx, new(emptypb.Empty))
			return nil
		},
		"nested": func(ctx context.Context, a *dryrun.Account, inner string) error {
			a.State.Cents++
			_, _ = a.Other("bob").Run(ctx, &labv1.Script{Name: inner})
			return nil
		},
	}, func(s *previewLab) {
		for _, line := range []string{run("print"), run("watch"), `Account/alice Watch {}`, `Account/alice Run {"name":"nested","text":"print"}`,
			`Account/alice Run {"name":"nested","text":"watch"}`} {
			if _, err := s.try(3, line, ""); !errors.Is(err, cajun.ErrNoPreview) || s.lab.Printed.Load() != 0 || s.get("alice").GetCents() != 500 {
				s.Errorf("%s: %v, after %d prints", line, err, s.lab.Printed.Load())
			}
		}
		const printing = `Printer/p Print {}`
		e := s.preview(printing)
		if !e.GetIsUnknown() || s.approve(`Printer/p Print {"repeat":2}`, e.GetId()).IsStored || s.lab.Printed.Load() != 0 {
			s.Errorf("an actor without a state has run before its approval: %v", e)
		}
		if !s.approve(printing, e.GetId()).IsStored || !s.approve(printing, e.GetId()).IsReplayed || s.lab.Printed.Load() != 1 {
			s.Errorf("after two approvals, it has run %d times", s.lab.Printed.Load())
		}
	})
}

func TestApprovalBindsTheEffect(t *testing.T) {
	inLab(t, scripts(), func(s *previewLab) {
		id := s.preview(pay).GetId()
		other := s.call(0, pay)
		other.Principal = "bob"
		other.Approved = id
		if result, err := engine.PartsOf(extend.Engine(s.Node(0))).Effects().Try(s.TB.Context(), other); result.IsStored || err != nil {
			s.Errorf("another principal has used the ID: %v", err)
		}
		for i := 0; i < len(id); i += 7 {
			if forged := id[:i] + map[bool]string{true: "e", false: "f"}[id[i] == 'f'] + id[i+1:]; s.approve(pay, forged).IsStored {
				s.Fatalf("an ID with another digit %d works", i)
			}
		}
		if s.approve(`Account/alice Pay {"to":"bob","cents":100,"pin":"1"}`, id).IsStored || s.preview(pay).GetId()[40:] == id[40:] {
			s.Error("the ID works for another request, or is the same in another preview")
		}
		dryrun.Put(s.TB, s.Node(0), "bob", 7)
		again := s.approve(pay, id)
		if again.IsStored || !strings.Contains(again.Effect.GetText(), "7 → 107") {
			s.Fatalf("after a deposit: %+v", again)
		}
		s.approve(run("fields"), s.preview(run("fields")).GetId()) // other fields may change
		if !s.approve(pay, again.Effect.GetId()).IsStored {
			s.Error("the new ID does not work")
		}
		dryrun.Put(s.TB, s.Node(0), "alice", 500)
		dryrun.Put(s.TB, s.Node(0), "bob", 0)
		for _, used := range []string{id, again.Effect.GetId()} {
			if !s.approve(pay, used).IsReplayed || s.get("alice").GetCents() != 500 {
				s.Error("an approval works twice")
			}
		}
		id = s.preview(pay).GetId()
		time.Sleep(15 * time.Minute)
		if s.approve(pay, id).IsStored {
			s.Error("an old approval works")
		}
	})
}

func TestHiddenValuesCount(t *testing.T) {
	pin := "1"
	inLab(t, map[string]dryrun.Script{"pin": func(_ context.Context, a *dryrun.Account, _ string) error { a.State.Pin = pin; return nil }}, func(s *previewLab) {
		id := s.preview(run("pin")).GetId()
		pin = "2"
		if s.approve(run("pin"), id).IsStored {
			s.Error("another hidden value is stored")
		}
	})
}

func TestUnapprovable(t *testing.T) {
	var ids []string
	inLab(t, map[string]dryrun.Script{
		"random": func(_ context.Context, a *dryrun.Account, _ string) error {
			a.State.Pin = cryptorand.Text()
			return nil
		},
		"key": func(ctx context.Context, a *dryrun.Account, _ string) error {
			_, err := a.Other(cryptorand.Text()).Run(ctx, new(labv1.Script))
			return err
		},
		"unknown": func(_ context.Context, a *dryrun.Account, _ string) error {
			a.State.ProtoReflect().SetUnknown([]byte("\xf8\x07\x01"))
			return nil
		},
		"large": func(_ context.Context, a *dryrun.Account, _ string) error {
			a.State.Log = []string{strings.Repeat("x", 300<<10)}
			return nil
		},
		"derived": func(ctx context.Context, a *dryrun.Account, _ string) error {
			call, _ := cajun.CallFrom(ctx)
			a.State.Pin, ids = call.ID, append(ids, call.ID)
			return nil
		},
	}, func(s *previewLab) {
		for script, want := range map[string]string{"random": "the field pin of lab.v1.Account differs in each attempt", "key": "the key of an actor",
			"unknown": "does not know", "large": "more than 200 KiB"} {
			if e := s.preview(run(script)); e.GetId() != "" || !strings.Contains(e.GetRefusal(), want) {
				s.Errorf("%s: %q, with the ID %q", script, e.GetRefusal(), e.GetId())
			}
		}
		stored := s.approve(run("derived"), s.preview(run("derived")).GetId()).IsStored
		s.preview(run("derived"))
		if !stored || len(ids) != 5 || len(slices.Compact(ids)) != 2 {
			s.Errorf("the handler of a preview, its approval and another preview got the IDs %q", ids)
		}
	})
}

func TestAtomicallyIf(t *testing.T) {
	inLab(t, nil, func(s *previewLab) {
		pay := func(ctx context.Context) error {
			_, err := labv1cajun.NewAccountPid(s.Node(0), "alice").Pay(ctx, &labv1.PayRequest{To: "bob", Cents: 100})
			return err
		}
		shown, err := cajun.Preview(s.TB.Context(), s.Node(0), "order 7", pay)
		errChanged := errors.New("changed")
		for _, want := range []error{nil, errChanged} {
			got := cajun.AtomicallyIf(s.TB.Context(), s.Node(0), "order 7", pay, func(e *cajun.Effect) error {
				return map[bool]error{false: errChanged}[e.Id == shown.GetId()]
			})
			if err != nil || got != want || s.get("bob").GetCents() != 100 {
				s.Errorf("got %v and %v, want %v", err, got, want)
			}
		}
	})
}

// TestCalledActorPublishes checks the events of a called actor that changes nothing.
func TestCalledActorPublishes(t *testing.T) {
	inLab(t, scripts(), func(s *previewLab) {
		bob := labv1cajun.NewAccountPid(s.Node(0), "bob")
		publish := &labv1.Script{Name: "publish"}
		ctx, cancel := context.WithTimeout(s.TB.Context(), time.Minute)
		defer cancel()
		events, err := bob.Watch(ctx, new(emptypb.Empty))
		s.preview(`Account/bob Run {"name":"publish"}`)
		if err := cmp.Or(err, cajun.Atomically(ctx, s.Node(0), func(ctx context.Context) error {
			_, err := bob.Run(cajun.WithLevel(ctx, cajun.ExactlyOnce), publish)
			return err
		})); err != nil {
			s.Fatal(err)
		}
		n := -1 // the last one is the deadline
		for range events {
			n++
		}
		if n != 1 {
			s.Errorf("a preview and a transaction have published %d events", n)
		}
	})
}
