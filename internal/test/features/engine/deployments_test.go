package engine_test

import (
	"context"
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// TestEditsAreRefusedOrHarmless stores data and work of each sort, and then deploys random edits of the proto file, one at a time. The last program
// that has started must get all values and all work unchanged. Only work whose kind or method it lacks may wait, and must be reported then.
func TestEditsAreRefusedOrHarmless(t *testing.T) {
	const deployments = 6
	counts := make(map[string]*[2]int) // the accepted and the refused edits
	for name := range edits() {
		counts[name] = new([2]int)
	}
	var arrived, reported int
	for i := range seed.Range(t, thorough.Rounds(12, 600)) {
		r := seed.New(i, 0).Rand
		withReleases(t, func(t *testing.T, v *versions) {
			s := &storage{t: t, v: v, r: r, draft: newDraft(r), want: make(map[string]meaning), got: make(map[string][]meaning)}
			s.store()
			for n := 0; n < deployments && !s.hasLostProgram; n++ {
				name, isRefused := s.deploy()
				if isRefused {
					counts[name][1]++
				} else {
					counts[name][0]++
				}
			}
			if s.hasLostProgram {
				return
			}
			waiting := s.check()
			arrived = arrived + len(s.want) - waiting
			reported = reported + waiting
			if t.Failed() {
				t.Fatalf("history %d, with the edits %q:\n%s", i, s.log, s.draft)
			}
		})
	}
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		t.Logf("%s: %d accepted, %d refused", name, counts[name][0], counts[name][1])
	}
	t.Logf("%d stored things have arrived unchanged, and %d were reported", arrived, reported)
}

// storage is one history of that test.
type storage struct {
	t     *testing.T
	v     *versions
	r     *rand.Rand
	draft *draft
	log   []string
	// processes has the sorts of work whose methods were processes in a deployed program. That may have started the work as one.
	processes []string
	// hasLostProgram ends a history without a check.
	hasLostProgram bool

	mu sync.Mutex
	// want and got have the values by the sort of data. Until isLast, the work fails or waits.
	want   map[string]meaning
	got    map[string][]meaning
	isLast bool
	// hasState is true if the last program has found the actor with the state.
	hasState bool
}

func (s *storage) must(_ any, err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatalf("%v, with the edits %q:\n%s", err, s.log, s.draft)
	}
}

// filler returns a function that fills a message, and notes its values.
func (s *storage) filler(sort string) func(protoreflect.Message) {
	return func(m protoreflect.Message) {
		s.draft.fill(s.r, sort, m)
		s.want[sort] = s.draft.read(sort, m)
	}
}

func (s *storage) release(d *draft) *release {
	return newRelease(s.t, d.String(), func(ctx context.Context, a *instance, method string, request, reply protoreflect.Message) error {
		s.mu.Lock()
		defer s.mu.Unlock()
		if method == "Data" {
			return s.data(ctx, a, a.newRow())
		}
		sort := d.methods[slices.IndexFunc(d.methods, func(m draftMethod) bool { return m.name == method })].sort
		switch {
		case sort == "Reply" && !s.isLast:
			s.filler(sort)(reply)
		case !s.isLast:
			return errors.New("not now")
		case sort == "Reply":
			s.t.Error("the call with the idempotency key runs again")
		default:
			s.got[sort] = append(s.got[sort], d.read(sort, request))
		}
		return nil
	})
}

// data writes the state and a row, or reads them at last.
func (s *storage) data(ctx context.Context, a *instance, row protoreflect.Message) error {
	if !s.isLast {
		s.filler("State")(a.state)
		s.filler("Row")(row)
		return a.rows.Put(ctx, "", row.Interface())
	}
	found, err := a.firstRow(ctx, row)
	s.hasState = found
	if found {
		s.got["State"], s.got["Row"] = []meaning{s.draft.read("State", a.state)}, []meaning{s.draft.read("Row", row)}
	}
	return err
}

// store lets the first program store each sort of data, in an actor with the name of that sort.
func (s *storage) store() {
	r := s.release(s.draft)
	ctx := s.t.Context()
	node := s.v.mustStart(r.host)
	defer node.Close()
	s.must(r.call(ctx, node, "State", "Data", nil))
	s.must(r.call(cajun.WithIdempotencyKey(ctx, "k"), node, "Reply", "DoReply", nil))
	s.must(dispatch.QueueNamed(extend.Engine(node), r.kind.Name, "Queue", "DoQueue").Change(ctx, link.TaskPauseQueue, 0))
	for _, sort := range workSorts {
		send := func(ctx context.Context) error {
			_, err := r.call(ctx, node, sort, "Do"+sort, s.filler(sort))
			return err
		}
		if sort == "Timer" {
			s.must(nil, dispatch.Schedule(ctx, send, dispatch.Timer{Name: "t", After: time.Minute}))
		} else {
			s.must(nil, send(ctx))
		}
	}
	time.Sleep(time.Millisecond)
}

// deploy starts a program with one more edit, and keeps the edit unless it is refused.
func (s *storage) deploy() (name string, isRefused bool) {
	all := edits()
	for {
		next := s.draft.clone()
		m := next.messages[pick(s.r, messageSorts)]
		if name = pick(s.r, slices.Sorted(maps.Keys(all))); len(m.fields) == 0 || !all[name](s.r, next, m, &m.fields[s.r.IntN(len(m.fields))]) {
			continue
		}
		node, err := s.v.start(s.release(next).host)
		if errors.Is(err, cajun.ErrSchemaRefused) || errors.Is(err, placement.ErrKindRefused) {
			if s.mustAccept(name, next, err) {
				s.t.Errorf("%s is refused after the edits %q: %v\n%s", name, s.log, err, next)
			}
			// The cluster keeps the aliases of a refused program. So the one before it, which lacked them, may now be refused, too.
			s.hasLostProgram = s.hasLostProgram || (name == "forgotten aliases are added" && s.mayWait("", false))
			return name, true
		}
		s.draft, s.log = next, append(s.log, name)
		for _, sort := range workSorts {
			if strings.Contains(next.method(sort).options, "process") {
				s.processes = append(s.processes, sort)
			}
		}
		s.must(nil, err)
		s.must(nil, node.Close())
		return name, false
	}
}

// mustAccept reports whether a refusal of an edit is wrong. A plain method reads no stored requests, so its request can change. The edit that
// lets it read them again has to be refused then.
func (s *storage) mustAccept(edit string, next *draft, refusal error) bool {
	if edit != "options of a method" {
		return slices.Contains([]string{"a new field", "FIELD_NO_DELETE", "FIELD_SAME_JSON_NAME", "MESSAGE_NO_DELETE", "RPC_NO_DELETE"}, edit)
	}
	return !slices.ContainsFunc(workSorts, func(sort string) bool {
		return s.draft.method(sort).options == "" && next.method(sort).options != "" && strings.Contains(refusal.Error(), "/Do"+sort+"/request:")
	})
}

// check lets the last program finish all work. It returns how many sorts of data wait.
func (s *storage) check() (waiting int) {
	s.isLast = true
	r := s.release(s.draft)
	ctx := s.t.Context()
	node := s.v.mustStart(r.host)
	defer node.Close()
	s.must(r.call(ctx, node, "State", "Data", nil))
	isFound := s.hasState // the call has returned
	if isFound {
		reply, err := r.call(cajun.WithIdempotencyKey(ctx, "k"), node, "Reply", s.draft.method("Reply").name, nil)
		s.must(nil, err)
		s.mu.Lock()
		s.got["Reply"] = append(s.got["Reply"], s.draft.read("Reply", reply))
		s.mu.Unlock()
		s.must(dispatch.QueueNamed(extend.Engine(node), r.kind.Name, "Queue", "DoQueue").Change(ctx, link.TaskResumeQueue, 0))
		for letter, err := range node.DeadLetters(ctx, r.kind.Name) {
			s.must(nil, errors.Join(err, node.Resend(ctx, letter)))
		}
	}
	time.Sleep(3 * processSleep)
	list, err := extend.Engine(node).Admin().ListFailingMessages(ctx, new(adminv1.ListFailingMessagesRequest))
	s.must(nil, err)
	s.mu.Lock()
	defer s.mu.Unlock()
	for sort, want := range s.want {
		isReported := slices.ContainsFunc(list.GetUnserved(), func(w *adminv1.StoredWork) bool {
			return w.GetKind() == "p0.Bill" && (w.GetMethod() == "Do"+sort || (!isFound && w.GetActors() > 0))
		})
		switch got := s.got[sort]; {
		case len(got) == 0 && isReported && s.mayWait(sort, isFound):
			waiting++
		case len(got) != 1:
			s.t.Errorf("%s has arrived %d times, and these are reported: %v", sort, len(got), list.GetUnserved())
		case got[0].differsFrom(want) != "":
			s.t.Errorf("%s: %s", sort, got[0].differsFrom(want))
		}
	}
	return waiting
}

// mayWait reports whether the last program has a reason to leave a sort of data alone.
func (s *storage) mayWait(sort string, hasKind bool) bool {
	if !hasKind {
		return !slices.Contains(s.draft.aliases, "p0.Bill") && len(s.draft.names) > 1
	}
	m := s.draft.method(sort)
	lacksName := m.isRemoved || (m.name != m.names[0] && !slices.Contains(m.aliases, m.names[0]))
	mayBeProcess := sort == "Process" || slices.Contains(s.processes, sort)
	return lacksName || m.options == "" || (mayBeProcess && !strings.Contains(m.options, "process"))
}
