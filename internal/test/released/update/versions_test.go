//go:build slow && unix

package update

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/released/update/courier/errand"
	"github.com/cajun-go/cajun/runtime/engine"
)

const (
	// withoutVersions is the last release that knows no versions of processes.
	withoutVersions = "v0.5.0"
	// unreadable is in the error of each of its runs of a process with a version.
	unreadable = "the stored request of"
	// These are the steps of a whole process, each with its version.
	stepsOf0, stepsOf1 = "first@0 last@0", "first@1 added@1 last@1"
)

// TestMigrationToVersions brings version 1 in the rolling upgrade from v0.5.0, while processes sleep, wait, retry and loop. These must end
// without a version, and each loop must get one at Continue.
func TestMigrationToVersions(t *testing.T) {
	beside(t, withoutVersions, func(t *testing.T) {
		c := newErrands(t)
		olds := []*process{c.startOld("old-0"), c.startOld("old-1")}
		for _, plan := range []string{"sleep", "wait", "await", "loop"} {
			c.start(c.Run, plan, plan)
			c.awaitStatus(plan, adminv1.Process_STATUS_WAITING, "")
		}
		c.awaitStatus("await-child", adminv1.Process_STATUS_WAITING, "")
		c.start(c.Run, "retry", "retry")
		c.awaitSteps("retry retry", "first@0 flaky@0")

		// These get either version, and their actors move between old and new nodes.
		var mixed []string
		for i, old := range olds {
			c.startNew(fmt.Sprint("new-", i))
			for range 8 {
				key := fmt.Sprint("mixed-", len(mixed))
				c.start(c.Run, key, "sleep")
				mixed = append(mixed, key)
			}
			old.terminate()
		}

		c.start(c.Run, "later", "sleep")
		c.isRepaired.Store(true)
		c.signal("wait")
		c.passUntilEnded(time.Hour, slices.Concat(mixed, []string{"sleep", "wait", "await", "loop", "retry", "later"})...)
		want := map[string]string{
			"sleep sleep": stepsOf0, "wait wait": stepsOf0, "await await": stepsOf0, "await-child sleep": stepsOf0,
			"retry retry": "first@0 flaky@0 last@0",
			"loop loop":   "first@0", "loop loop+": "first@1", "loop loop++": stepsOf1,
			"later sleep": stepsOf1,
		}
		for _, key := range mixed {
			want[key+" sleep"] = stepsOf0
			if c.stepsOf(key+" sleep") != stepsOf0 {
				want[key+" sleep"] = stepsOf1
			}
		}
		c.wantSteps(want)
	})
}

// TestRollbackWithVersions goes back to v0.5.0 while processes with a version are open. They must run no step there, keep their places, and
// end after the next upgrade. docs/upgrading.md describes this.
func TestRollbackWithVersions(t *testing.T) {
	beside(t, withoutVersions, func(t *testing.T) {
		c := newErrands(t)
		recent := c.startNew("new")
		c.start(c.Run, "sleep", "sleep")
		c.start(c.Run, "wait", "wait")
		c.start(c.Run, "cancel", "wait")
		c.start(c.Run, "large", "sleep "+strings.Repeat("x", 1<<20))
		c.start(c.Run, "await", "await")
		c.start(c.Brief, "brief", "sleep")
		c.start(c.Job, "job", "sleep")
		for _, key := range []string{"sleep", "wait", "cancel", "large", "await", "await-child", "brief", "job"} {
			c.awaitStatus(key, adminv1.Process_STATUS_WAITING, "")
		}
		c.start(c.Run, "retry", "retry")
		c.awaitSteps("retry retry", "first@1 flaky@1")

		old := c.rollBack(recent)
		want := c.allSteps()
		c.isRepaired.Store(true)
		c.signal("wait")
		c.cancel("cancel")
		c.start(c.Run, "sleep", "behind")
		c.start(c.Job, "job", "behind")
		c.advance(time.Hour)
		for _, key := range []string{"sleep", "wait", "retry", "large", "await-child", "job"} {
			c.awaitStatus(key, adminv1.Process_STATUS_FAILING, unreadable)
		}
		c.awaitStatus("cancel", adminv1.Process_STATUS_CANCELLING, unreadable)
		c.awaitStatus("brief", adminv1.Process_STATUS_DEAD, unreadable)
		c.start(c.Run, "other", "plain")
		c.awaitSteps("other plain", stepsOf0)
		want["other plain"] = stepsOf0
		c.wantSteps(want)

		c.startNew("new again")
		old.terminate()
		c.resendAll()
		c.passUntilEnded(time.Minute, "sleep", "wait", "retry", "cancel", "large", "await", "brief", "job")
		c.wantSteps(map[string]string{
			"sleep sleep": stepsOf1, "wait wait": stepsOf1, "large sleep": stepsOf1, "brief sleep": stepsOf1, "job sleep": stepsOf1,
			"await await": stepsOf1, "await-child sleep": stepsOf1,
			"retry retry": "first@1 flaky@1 added@1 last@1",
			"cancel wait": "first@1 undo@1",
			"job behind":  stepsOf1, "sleep behind": stepsOf0, // v0.5.0 has stored that start without a version
			"other plain": stepsOf0,
		})
	})
}

// TestLongRollbackWithVersions stays on v0.5.0 until it gives up on processes with a version. The starts behind them then run. After the next
// upgrade, Resend must end the processes, and a parent must get the error of its child.
func TestLongRollbackWithVersions(t *testing.T) {
	beside(t, withoutVersions, func(t *testing.T) {
		c := newErrands(t)
		recent := c.startNew("new")
		c.start(c.Run, "sleep", "sleep")
		c.start(c.Run, "large", "sleep "+strings.Repeat("x", 1<<20))
		c.start(c.Run, "cancel", "wait")
		c.start(c.Run, "await", "await")
		c.start(c.Run, "idle", "wait")
		for _, key := range []string{"sleep", "large", "cancel", "await", "await-child", "idle"} {
			c.awaitStatus(key, adminv1.Process_STATUS_WAITING, "")
		}

		old := c.rollBack(recent)
		want := c.allSteps()
		c.cancel("cancel")
		c.start(c.Run, "sleep", "behind")
		for _, key := range []string{"sleep", "large", "cancel", "await-child", "await"} {
			c.passUntil(12*time.Hour, "the dead letter of "+key, func() bool { return c.has(key, adminv1.Process_STATUS_DEAD, unreadable) })
		}
		c.awaitSteps("sleep behind", stepsOf0)
		want["sleep behind"] = stepsOf0
		c.wantSteps(want)
		c.awaitStatus("idle", adminv1.Process_STATUS_WAITING, "")

		c.startNew("new again")
		old.terminate()
		c.resendAll()
		c.signal("idle")
		c.passUntilEnded(time.Minute, "sleep", "large", "cancel", "await", "await-child", "idle")
		c.wantSteps(map[string]string{
			"sleep sleep": stepsOf1, "large sleep": stepsOf1, "idle wait": stepsOf1, "await-child sleep": stepsOf1,
			"cancel wait": "first@1 undo@1", "await await": "first@1 undo@1",
			"sleep behind": stepsOf0,
		})
	})
}

// errands is a cluster whose program has version 1 on new nodes. It also serves the requests of steps.
type errands struct {
	errand.Errand
	t      *testing.T
	stores stores
	// old is the binary of the release.
	old, url string
	// client hosts another kind, because only a host can move the cluster's time.
	client *cajun.Node
	// isRepaired lets the step "flaky" succeed.
	isRepaired atomic.Bool

	mu sync.Mutex
	// steps has those of each process in the order of their first attempts, and keys the key of each.
	steps map[string][]string
	keys  map[string]string
}

func newErrands(t *testing.T) *errands {
	c := &errands{Errand: errand.New(cajun.MethodOptions{Version: 1}), t: t, stores: newPostgres(t), old: compile(t, withoutVersions, courier),
		steps: make(map[string][]string), keys: make(map[string]string)}
	server := httptest.NewServer(c)
	t.Cleanup(server.Close)
	c.url = server.URL
	c.client = c.stores.node(cajun.Host(&cajun.Kind{Name: "update.v1.Idle", Shards: 1}, func(self *cajun.Self) (*cajun.Self, error) { return self, nil }))
	return c
}

// ServeHTTP records an attempt. It checks that each step has one key, and that no old node runs a process with a version.
func (c *errands) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	process, name, key := r.FormValue("process"), r.FormValue("step"), r.FormValue("key")
	step := name + "@" + r.FormValue("version")
	c.mu.Lock()
	defer c.mu.Unlock()

	hasVersion := slices.Contains(c.steps[process], "first@1")
	if node := r.FormValue("node"); hasVersion && strings.HasPrefix(node, "old") {
		c.t.Errorf("%s runs the step %s of %s, which has a version", node, name, process)
	}
	if known, ok := c.keys[process+name]; ok && known != key {
		c.t.Errorf("the step %s of %s has the keys %s and %s", name, process, known, key)
	}
	c.keys[process+name] = key
	if !slices.Contains(c.steps[process], step) {
		c.steps[process] = append(c.steps[process], step)
	}
	if name == "flaky" && !c.isRepaired.Load() {
		w.WriteHeader(http.StatusServiceUnavailable)
	}
}

func (c *errands) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *errands) startOld(name string) *process {
	return c.stores.launch(c.old, name, "-effects", c.url)
}

func (c *errands) startNew(name string) *cajun.Node {
	return c.stores.node(c.Host(c.url, name), cajun.WithName(name))
}

// rollBack replaces a new node by an old one.
func (c *errands) rollBack(recent *cajun.Node) *process {
	old := c.startOld("old")
	c.must(recent.Drain(c.t.Context()))
	return old
}

func (c *errands) pid(key string) cajun.Pid { return cajun.NewPid(c.client, c.Kind, key) }

func (c *errands) start(method *cajun.OneWay[*errand.Text], key, plan string) {
	c.t.Helper()
	c.must(method.Send(c.t.Context(), c.pid(key), wrapperspb.String(plan)))
}

func (c *errands) signal(key string) {
	c.t.Helper()
	_, err := c.Signal.Call(c.t.Context(), c.pid(key), wrapperspb.String("go"))
	c.must(err)
}

func (c *errands) cancel(key string) {
	c.t.Helper()
	c.must(cajun.Cancel(c.t.Context(), errand.Pid{Actor: c.pid(key), Errand: c.Errand}.Run))
}

func (c *errands) resendAll() {
	c.t.Helper()
	var all []cajun.DeadLetter
	for letter, err := range c.client.DeadLetters(c.t.Context(), c.Kind.Name) {
		c.must(err)
		all = append(all, letter)
	}
	for _, letter := range all {
		c.must(c.client.Resend(c.t.Context(), letter))
	}
}

// open returns the processes of an actor that have not ended.
func (c *errands) open(key string) []*adminv1.Process {
	c.t.Helper()
	reply, err := c.client.Runtime().Admin().GetActor(c.t.Context(), &adminv1.GetActorRequest{Kind: c.Kind.Name, Key: key})
	c.must(err)
	return slices.DeleteFunc(reply.GetProcesses(), func(p *adminv1.Process) bool { return p.GetEnded() != nil })
}

// has reports whether a process of an actor has a status, and a text in its error.
func (c *errands) has(key string, status adminv1.Process_Status, text string) bool {
	c.t.Helper()
	return slices.ContainsFunc(c.open(key), func(p *adminv1.Process) bool { return p.GetStatus() == status && strings.Contains(p.GetError(), text) })
}

func (c *errands) awaitStatus(key string, status adminv1.Process_Status, text string) {
	c.t.Helper()
	defer c.describeAfterFailure(key)
	awaitTrue(c.t, fmt.Sprint(status, " of ", key), func() bool { return c.has(key, status, text) })
}

func (c *errands) awaitSteps(process, steps string) {
	c.t.Helper()
	awaitTrue(c.t, fmt.Sprint(steps, " of ", process), func() bool { return c.stepsOf(process) == steps })
}

func (c *errands) describeAfterFailure(key string) {
	if c.t.Failed() {
		c.t.Logf("%s has the processes %v; the steps are %q", key, c.open(key), c.allSteps())
	}
}

func (c *errands) advance(d time.Duration) {
	c.t.Helper()
	clock := engine.PartsOf(c.client.Runtime()).Actors().Clock
	c.must(clock.AdvanceTo(c.t.Context(), clock.Now()+int64(d)))
}

// passUntil moves the cluster's time by a stride each second, until a condition holds.
func (c *errands) passUntil(stride time.Duration, what string, isTrue func() bool) {
	c.t.Helper()
	var moved time.Time
	awaitTrue(c.t, what, func() bool {
		if isTrue() {
			return true
		}
		if time.Since(moved) > time.Second {
			c.advance(stride)
			moved = time.Now()
		}
		return false
	})
}

func (c *errands) passUntilEnded(stride time.Duration, keys ...string) {
	c.t.Helper()
	for _, key := range keys {
		func() {
			defer c.describeAfterFailure(key)
			c.passUntil(stride, "the end of "+key, func() bool { return len(c.open(key)) == 0 })
		}()
	}
}

func (c *errands) stepsOf(process string) string { return c.allSteps()[process] }

func (c *errands) allSteps() map[string]string {
	c.mu.Lock()
	defer c.mu.Unlock()
	all := make(map[string]string)
	for process, steps := range c.steps {
		all[process] = strings.Join(steps, " ")
	}
	return all
}

// wantSteps checks the steps of all processes. It waits for the starts that an actor has accepted, and does not list as processes yet.
func (c *errands) wantSteps(want map[string]string) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), patience)
	defer cancel()
	for !maps.Equal(c.allSteps(), want) {
		if !pause(ctx, 10*time.Millisecond) {
			c.t.Fatalf("the steps are\n%q, want\n%q", c.allSteps(), want)
		}
	}
}
