//go:build slow && unix

package update

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/released/update/mailer/mail"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
)

const (
	// allJobs is the length of the queue, and jobsAtOnce its concurrency.
	allJobs, jobsAtOnce = 3000, 64
	// jobsPerLife is the number of the attempts after which a node ends itself.
	jobsPerLife = 200
)

// postOffice is a cluster with the queue of the program mailer.
type postOffice struct {
	stores
	current string
	// attempts is the file of the nodes, and kills their number that has crashed.
	attempts string
	kills    int
	queue    cajun.Queue
}

// newPostOffice fills the queue, and leaves it paused.
func newPostOffice(t *testing.T, s stores) *postOffice {
	o := &postOffice{stores: s, current: compile(t, present, mailer), attempts: filepath.Join(t.TempDir(), "attempts")}
	first := o.host(o.current)
	pid := mail.NewPid(o.node(cajun.WithClientOnly()))
	o.queue = cajun.QueueOf(pid.Send)
	o.must(o.queue.Pause(t.Context()))
	o.must(pid.Fill(t.Context(), allJobs))
	first.terminate()
	return o
}

func (o *postOffice) must(err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
}

func (o *postOffice) host(binary string) *process {
	p := o.launch(binary, "host", "-attempts", o.attempts)
	p.next()
	return p
}

// runUntil runs a node until it has ended itself with a signal in the middle of the jobs.
func (o *postOffice) runUntil(binary string, signal syscall.Signal) {
	p := o.launch(binary, "host", "-attempts", o.attempts, "-after", fmt.Sprint(jobsPerLife), "-signal", fmt.Sprint(int(signal)))
	resuming, stop := context.WithCancel(o.t.Context())
	resumed := make(chan struct{})
	go func() {
		defer close(resumed)
		for resuming.Err() == nil && o.queue.Resume(resuming) != nil { // the node may end before it answers
			time.Sleep(50 * time.Millisecond)
		}
	}()
	for range p.lines {
	}
	stop()
	<-resumed
	if signal == syscall.SIGKILL {
		o.kills++
	}
}

// killWithPacks crashes nodes until one has left packed processes. A node that stalls for a second has unpacked them.
func (o *postOffice) killWithPacks(binary string) {
	for range 3 {
		o.runUntil(binary, syscall.SIGKILL)
		if o.hasPacks() {
			return
		}
	}
	o.t.Fatal("no crash has left packed processes")
}

func (o *postOffice) hasPacks() bool {
	store, err := pgstate.Open(o.t.Context(), o.address)
	o.must(err)
	defer store.Close()
	actor := state.Actor{Shard: state.Shard{Kind: mail.Kind.Name}, Key: mail.Key}
	page, err := store.Rows(o.t.Context(), state.RowQuery{Actor: actor, Spans: []state.Span{{From: "l/", To: "r/"}}, Limit: 1000, KeysOnly: true})
	o.must(err)
	if len(page.Rows) == 0 {
		o.t.Fatal("the store lacks the queue")
	}
	return slices.ContainsFunc(page.Rows, func(row state.Row) bool { return strings.HasPrefix(row.Name, "l/") })
}

func (o *postOffice) lines() []string {
	text, err := os.ReadFile(o.attempts)
	o.must(err)
	return strings.Split(strings.TrimSpace(string(text)), "\n")
}

// finish runs the rest of the queue. Each job must have run with one key of its own, and again only because of a crash.
func (o *postOffice) finish(binary string) {
	p := o.host(binary)
	defer p.terminate()
	for began := time.Now(); ; time.Sleep(50 * time.Millisecond) {
		status, err := o.queue.Status(o.t.Context())
		if err == nil && status.Length == 0 {
			break
		}
		if time.Since(began) > patience {
			o.t.Fatalf("the queue has the status %+v: %v", status, err)
		}
	}

	keyOf := make(map[string]string)
	jobOf := make(map[string]string)
	lines := o.lines()
	for _, line := range lines {
		job, key, _ := strings.Cut(line, " ")
		if earlier, hasRun := keyOf[job]; hasRun && earlier != key {
			o.t.Errorf("job %s has run with the keys %s and %s", job, earlier, key)
		}
		keyOf[job], jobOf[key] = key, job
	}
	repeats := len(lines) - len(keyOf)
	if len(keyOf) != allJobs || len(jobOf) != allJobs || repeats < o.kills || repeats > o.kills*jobsAtOnce {
		o.t.Errorf("%d of %d jobs have run with %d keys, and %d again after %d crashes", len(keyOf), allJobs, len(jobOf), repeats, o.kills)
	}
}

// TestJobsKeepTheirKeysThroughKills checks the crashes of nodes whose running jobs share rows.
func TestJobsKeepTheirKeysThroughKills(t *testing.T) {
	t.Parallel()
	o := newPostOffice(t, newPostgres(t))
	o.killWithPacks(o.current)
	o.killWithPacks(o.current)
	o.finish(o.current)
}

// TestPackedJobsChangeHands lets the newest release and this version each go on with the packed jobs that a crash of the other has left.
func TestPackedJobsChangeHands(t *testing.T) {
	version := released.Newest(t).Version
	beside(t, version, func(t *testing.T) {
		old := compile(t, version, mailer)
		o := newPostOffice(t, newPostgres(t).keepVersion())
		o.killWithPacks(old)
		o.killWithPacks(o.current)
		o.finish(old)
	})
}
