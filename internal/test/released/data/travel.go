package data

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/released/travel"
	travelv1 "github.com/cajun-go/cajun/internal/test/released/travel/testdata/gen/travel/v1"
	"github.com/cajun-go/cajun/internal/test/released/travel/testdata/gen/travel/v1/travelv1cajun"
)

// These are the keys of the trips. No trip is approved, except for quoted.
const (
	// booked waits with two compensations. cancelled has run one of them, and waits in the other one.
	booked, cancelled = "acme/booked", "acme/cancelled"
	// touring has continued twice, and has a large request and a large result.
	touring = "acme/touring"
	// planning awaits two children, for a caller with the idempotency key planKey. That of quoted has replied, and that of quoting
	// waits. quoted also has the reply for a caller with quoteKey.
	planning, quoted, quoting = "acme/planning", "acme/quoted", "acme/quoting"
	planKey, quoteKey         = "plan-1", "quote-1"
	// refused has a final error with causes. insuring has a step that waits for its next attempt.
	refused, insuring = "acme/refused", "acme/insuring"
	// upgraded has five tickets, in a queue with limits of its own.
	upgraded = "acme/upgraded"
	// forgotten has a history whose travellers are erased.
	forgotten = "acme/forgotten"
	// exported has a row, a hidden field, a timer and a waiting process. Its imported copy in the home "copy" is held.
	exported = "beta/trip"
)

// bookedLog is the log of a trip whose process Book waits.
var bookedLog = []string{"book flight by the release", "book hotel by the release"}

// HostTravel returns the option for the node that writes the trips. Its insurer fails.
func HostTravel() cajun.Option {
	fail := func(context.Context, string) error { return errors.New("failing on purpose") }
	return travel.Agency{Name: "the release", Insurer: fail}.Host()
}

// FillTravel stores the trips, and returns when their processes have come as far as they can. It writes the export of the home beta.
func FillTravel(ctx context.Context, node *cajun.Node, export io.Writer) error {
	t := trips{cajun.WithPrincipal(ctx, "olga"), node}
	return errors.Join(t.fillSagas(), t.fillReplies(), t.fillSteps(), t.fillQueue(), t.fillHistory(), t.fillHold(export))
}

// trips calls the trips of a node.
type trips struct {
	ctx  context.Context
	node *cajun.Node
}

func (t trips) pid(key string) travelv1cajun.TripPid { return travelv1cajun.NewTripPid(t.node, key) }

func errorOf[T any](_ T, err error) error { return err }

func (t trips) approve(key string) error {
	return errorOf(t.pid(key).Approve(t.ctx, new(emptypb.Empty)))
}

func (t trips) enrol(key, traveller, city string) error {
	return errorOf(t.pid(key).Enrol(t.ctx, &travelv1.Enrolment{Traveller: traveller, Passport: "P-" + traveller, City: city}))
}

// awaitLog waits until a trip has this log.
func (t trips) awaitLog(key string, want ...string) error {
	return await(t.ctx, func() error {
		s, err := t.pid(key).Get(t.ctx, new(emptypb.Empty))
		if err == nil && !slices.Equal(s.GetLog(), want) {
			return fmt.Errorf("%s has the log %q, want %q", key, s.GetLog(), want)
		}
		return err
	})
}

// awaitProcesses waits until the processes of a trip have these statuses, in alphabetical order. A status is followed by the
// number of the steps of its process, unless that has ended.
func (t trips) awaitProcesses(key, want string) error {
	return await(t.ctx, func() error {
		shown, err := extend.Engine(t.node).Admin().GetActor(t.ctx, &adminv1.GetActorRequest{Kind: travelv1cajun.TripKind, Key: key})
		if err != nil {
			return err
		}

		var statuses []string
		for _, p := range shown.GetProcesses() {
			status := strings.TrimPrefix(p.GetStatus().String(), "STATUS_")
			if p.GetEnded() == nil {
				status += fmt.Sprint(" ", len(p.GetSteps()))
			}
			statuses = append(statuses, status)
		}
		slices.Sort(statuses)
		if got := strings.Join(statuses, ", "); got != want {
			return fmt.Errorf("the processes of %s are %q, want %q", key, got, want)
		}
		return nil
	})
}

func (t trips) book(key string) error {
	return errors.Join(t.pid(key).Book(t.ctx, new(travelv1.Order)), t.awaitProcesses(key, "WAITING 3"))
}

func (t trips) fillSagas() error {
	return errors.Join(t.book(booked), t.book(cancelled),
		cajun.Cancel(t.ctx, t.pid(cancelled).Book), t.awaitProcesses(cancelled, "CANCELLING 6"))
}

// plan makes the call with planKey, and waits for its reply.
func (t trips) plan(ctx context.Context) (*travelv1.Offer, error) {
	return t.pid(planning).Plan(cajun.WithIdempotencyKey(ctx, planKey), &travelv1.Order{Partners: []string{quoted, quoting}})
}

// quote makes the call with quoteKey.
func (t trips) quote() (*travelv1.Offer, error) {
	return t.pid(quoted).Quote(cajun.WithIdempotencyKey(t.ctx, quoteKey), &travelv1.Order{Number: 5})
}

func (t trips) fillReplies() error {
	if err := errors.Join(t.approve(quoted), errorOf(t.quote())); err != nil {
		return err
	}

	// The caller leaves, and the process goes on.
	ctx, leave := context.WithCancel(t.ctx)
	called := make(chan error)
	go func() { called <- errorOf(t.plan(ctx)) }()
	err := errors.Join(t.awaitProcesses(quoted, "ENDED, ENDED"), t.awaitProcesses(quoting, "WAITING 2"), t.awaitProcesses(planning, "WAITING 3"))
	leave()
	if result := <-called; !errors.Is(result, context.Canceled) {
		return errors.Join(err, fmt.Errorf("the call of Plan has ended before its caller has left: %v", result))
	}
	return err
}

func (t trips) fillSteps() error {
	return errors.Join(
		t.pid(touring).Tour(t.ctx, &travelv1.Order{Number: 1}), t.awaitProcesses(touring, "WAITING 3"),
		t.pid(refused).Visa(t.ctx, new(travelv1.Order)), t.awaitProcesses(refused, "WAITING 2"),
		t.pid(insuring).Insure(t.ctx, new(travelv1.Order)), t.awaitProcesses(insuring, "FAILING 1"))
}

func (t trips) fillQueue() error {
	errs := []error{errorOf(t.pid(upgraded).Upgrade(t.ctx, &travelv1.Order{Number: 3}))}
	for _, n := range upTo(5) {
		errs = append(errs, t.pid(upgraded).Ticket(t.ctx, &travelv1.Order{Number: n}))
	}
	return errors.Join(append(errs, t.awaitProcesses(upgraded, "WAITING 2, WAITING 2, WAITING 2"))...)
}

func (t trips) fillHistory() error {
	return errors.Join(t.enrol(forgotten, "Ann", "Oslo"), t.enrol(forgotten, "nobody", "Rome"),
		errorOf(bulk.EraseHistory(t.ctx, t.node, travelv1cajun.TripKind, forgotten, "traveller", "passport")))
}

func (t trips) fillHold(export io.Writer) error {
	var file bytes.Buffer
	err := errors.Join(t.enrol(exported, "Bob", "Lima"), t.book(exported),
		cajun.Schedule(t.ctx, t.pid(exported).Remind, &travelv1.Order{Number: 1}, cajun.Timer{Name: "reminder", After: 2 * time.Minute}),
		bulk.Export(t.ctx, t.node, bulk.Home("agency", "beta"), io.MultiWriter(&file, export), bulk.ExportOptions{Hidden: true}))
	if err != nil {
		return err
	}
	return t.importAs(&file, "copy")
}

// importAs imports the export of FillTravel into a home. Its trip is then held.
func (t trips) importAs(file io.Reader, home string) error {
	folder, err := os.MkdirTemp("", "cajun-import")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)

	checked, err := bulk.Check(t.ctx, t.node, file, bulk.Options{Hidden: true, As: bulk.Home("agency", home), Folder: folder})
	if err != nil {
		return err
	}
	defer checked.Close()

	result, err := checked.Apply(t.ctx)
	if err == nil && result.Held != 1 {
		return fmt.Errorf("the import has held %d actors, want 1", result.Held)
	}
	return err
}

// describeTrip describes the hold, the queue and the processes of a trip, with all their fields.
func describeTrip(b *strings.Builder, a wholeActor) {
	if hold := a.Hold(); hold != nil {
		fmt.Fprintf(b, "  hold: %s\n", compact(hold))
	}
	if q := a.Queue("Ticket"); q != nil {
		fmt.Fprintf(b, "  queue Ticket: %d in the front, limits %s\n", len(q.First()), compact(q.GetOwnLimits()))
	}
	describeProcesses(b, a)
}

// describeProcesses describes the open and the ended processes of an actor, with all their fields.
func describeProcesses(b *strings.Builder, a wholeActor) {
	for n, t := range a.Processes {
		fmt.Fprintf(b, "  process %x: %s\n", n, compact(t))
		steps := maps.Collect(a.Steps(n))
		for _, name := range slices.Sorted(maps.Keys(steps)) {
			fmt.Fprintf(b, "    step %s: %s\n", name, compact(steps[name]))
		}
	}
	for _, t := range a.past {
		fmt.Fprintf(b, "  ended process: %s\n", compact(t))
	}
}
