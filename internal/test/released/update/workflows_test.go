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
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/released/update/courier/errand"
	"github.com/cajun-go/cajun/runtime/engine"
)

const (
	// These are the steps of a whole process, each with its version.
	stepsOf0, stepsOf1 = "first@0 last@0", "first@1 added@1 last@1"
	// padding is the size of a request that is stored apart from its process.
	padding = 1 << 20
)

// TestMigrationToVersions brings version 1 in a rolling upgrade, while processes sleep, wait, retry and loop. These must end with
// version 0, and each loop must get the new one at Continue.
func TestMigrationToVersions(t *testing.T) {
	release := released.Newest(t).Version
	beside(t, release, func(t *testing.T) {
		c := newErrands(t, 1)
		old := compile(t, release, courier)
		olds := []*process{c.launch(old, "old-0", 0), c.launch(old, "old-1", 0)}
		for _, plan := range []string{"sleep", "wait", "await", "loop"} {
			c.start(c.Run, plan, plan)
			c.awaitStatus(plan, adminv1.Process_STATUS_WAITING)
		}
		c.awaitStatus("await-child", adminv1.Process_STATUS_WAITING)
		c.start(c.Run, "retry", "retry")
		c.awaitSteps("retry retry", "first@0 flaky@0")

		// These get either version, and their actors move between old and new nodes.
		var mixed []string
		for i, old := range olds {
			c.launch(compile(t, present, courier), fmt.Sprint("new-", i), 1)
			for range 8 {
				key := fmt.Sprint("mixed-", len(mixed))
				c.start(c.Run, key, "sleep")
				mixed = append(mixed, key)
			}
			old.terminate()
		}

		c.start(c.Run, "later", "sleep")
		c.repair("retry")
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

// TestWorkflowsChangeHands lets the newest release and this version take turns as the only host. Each host starts processes, which the next
// one continues or cancels. The one after it ends those that are left. So each version reads and changes all that the other one writes.
func TestWorkflowsChangeHands(t *testing.T) {
	release := released.Newest(t).Version
	beside(t, release, func(t *testing.T) {
		old := compile(t, release, courier)
		current := compile(t, present, courier)
		for version := range uint32(2) {
			t.Run(fmt.Sprint("version ", version), func(t *testing.T) {
				c := newErrands(t, version)
				change := c.hostChanger(version)
				change(old)
				c.begin("a-")
				change(current)
				c.carryOn("a-")
				c.begin("b-")
				change(old)
				c.finish("a-")
				c.carryOn("b-")
				change(current)
				c.finish("b-")

				want := stepsAfterFinish("a-", version)
				maps.Copy(want, stepsAfterFinish("b-", version))
				c.wantSteps(want)
			})
		}
	})
}

// hostChanger returns a function that replaces the only host by a new one.
func (c *errands) hostChanger(version uint32) func(binary string) {
	var host *process
	changes := 0
	return func(binary string) {
		changes++
		before := host
		host = c.launch(binary, fmt.Sprint("host-", changes), version)
		if before != nil {
			before.terminate()
		}
	}
}

// begin starts processes in the actors with a prefix, and cancels some of them. A saga waits in its compensation.
func (c *errands) begin(prefix string) {
	large := " " + strings.Repeat("x", padding)
	for key, plan := range map[string]string{
		"sleep": "sleep", "wait": "wait", "await": "await", "loop": "loop", "large": "wait" + large,
		"cancelled": "saga", "cancelled-large": "saga" + large, "late": "saga", "late-large": "saga" + large,
	} {
		c.start(c.Run, prefix+key, plan)
		c.awaitStatus(prefix+key, adminv1.Process_STATUS_WAITING)
	}
	c.awaitStatus(prefix+"await-child", adminv1.Process_STATUS_WAITING)
	c.start(c.Run, prefix+"wait", "behind"+large)
	c.start(c.Job, prefix+"job", "wait")
	c.start(c.Job, prefix+"job", "behind")
	c.start(c.Run, prefix+"retry", "retry")
	c.awaitStatus(prefix+"job", adminv1.Process_STATUS_WAITING)
	c.awaitStatus(prefix+"retry", adminv1.Process_STATUS_FAILING)
	c.cancelSagas(prefix+"cancelled", prefix+"cancelled-large")
}

// carryOn ends most processes of begin, and cancels the others.
func (c *errands) carryOn(prefix string) {
	c.cancelSagas(prefix+"late", prefix+"late-large")
	c.repair(prefix + "retry")
	for _, key := range []string{"wait", "large", "job", "cancelled", "cancelled-large"} {
		c.signal(prefix + key)
	}
	for _, key := range []string{"sleep", "wait", "await", "loop", "large", "job", "retry", "cancelled", "cancelled-large"} {
		c.passUntilEnded(time.Hour, prefix+key)
	}
}

// finish ends the processes that carryOn has cancelled.
func (c *errands) finish(prefix string) {
	for _, key := range []string{"late", "late-large"} {
		c.signal(prefix + key)
		c.passUntilEnded(time.Hour, prefix+key)
	}
}

func (c *errands) cancelSagas(keys ...string) {
	for _, key := range keys {
		c.must(cajun.Cancel(c.t.Context(), errand.Pid{Actor: c.pid(key), Errand: c.Errand}.Run))
		c.awaitStatus(key, adminv1.Process_STATUS_CANCELLING)
	}
}

// stepsAfterFinish returns the steps of all processes of begin.
func stepsAfterFinish(prefix string, version uint32) map[string]string {
	whole := []string{stepsOf0, stepsOf1}[version]
	first := fmt.Sprint("first@", version)
	undone := fmt.Sprint(first, " undo@", version)
	steps := make(map[string]string)
	for process, want := range map[string]string{
		"sleep sleep": whole, "wait wait": whole, "wait behind": whole, "large wait": whole, "job wait": whole, "job behind": whole,
		"await await": whole, "await-child sleep": whole,
		"loop loop": first, "loop loop+": first, "loop loop++": whole,
		"retry retry":    strings.Replace(whole, first, fmt.Sprint(first, " flaky@", version), 1),
		"cancelled saga": undone, "cancelled-large saga": undone, "late saga": undone, "late-large saga": undone,
	} {
		steps[prefix+process] = want
	}
	return steps
}

// errands is a cluster of couriers. It also serves the requests of their steps.
type errands struct {
	errand.Errand
	t      *testing.T
	stores stores
	url    string
	// client hosts another kind, because only a host can move the cluster's time.
	client *cajun.Node

	mu sync.Mutex
	// steps has those of each process in the order of their first attempts.
	steps map[string][]string
	// keys has the idempotency key of each step, and paddings the size of the request of each process.
	keys     map[string]string
	paddings map[string]int
	// isRepaired has the processes whose step "flaky" succeeds.
	isRepaired map[string]bool
}

// newErrands returns a cluster without couriers, whose client knows this version of the processes.
func newErrands(t *testing.T, version uint32) *errands {
	c := &errands{Errand: errand.New(cajun.MethodOptions{Version: version}), t: t, stores: newPostgres(t).keepVersion(),
		steps: make(map[string][]string), keys: make(map[string]string), paddings: make(map[string]int), isRepaired: make(map[string]bool)}
	server := httptest.NewServer(c)
	t.Cleanup(server.Close)
	c.url = server.URL
	c.client = c.stores.node(cajun.Host(&cajun.Kind{Name: "update.v1.Idle", Shards: 1}, func(self *cajun.Self) (*cajun.Self, error) { return self, nil }))
	return c
}

// ServeHTTP records an attempt. It checks that each step has one key, and that the process has its whole request.
func (c *errands) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	process, name, key := r.FormValue("process"), r.FormValue("step"), r.FormValue("key")
	step := name + "@" + r.FormValue("version")
	c.mu.Lock()
	defer c.mu.Unlock()

	if got, want := r.FormValue("padding"), fmt.Sprint(c.paddings[process]); got != want {
		c.t.Errorf("at the step %s, the request of %s has a padding of %s bytes, want %s", name, process, got, want)
	}
	if known, ok := c.keys[process+name]; ok && known != key {
		c.t.Errorf("the step %s of %s has the keys %s and %s", name, process, known, key)
	}
	c.keys[process+name] = key
	if !slices.Contains(c.steps[process], step) {
		c.steps[process] = append(c.steps[process], step)
	}
	if name == "flaky" && !c.isRepaired[process] {
		w.WriteHeader(http.StatusServiceUnavailable)
	}
}

// repair lets the step "flaky" of an actor succeed.
func (c *errands) repair(key string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.isRepaired[key+" retry"] = true
}

func (c *errands) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

// launch starts a courier that gives new processes a version.
func (c *errands) launch(binary, name string, version uint32) *process {
	return c.stores.launch(binary, name, "-effects", c.url, "-version", fmt.Sprint(version))
}

func (c *errands) pid(key string) cajun.Pid { return cajun.NewPid(c.client, c.Kind, key) }

func (c *errands) start(method *cajun.OneWay[*errand.Text], key, request string) {
	c.t.Helper()
	plan, rest, _ := strings.Cut(request, " ")
	c.mu.Lock()
	c.paddings[key+" "+plan] = len(rest)
	c.mu.Unlock()

	c.must(method.Send(c.t.Context(), c.pid(key), wrapperspb.String(request)))
}

func (c *errands) signal(key string) {
	c.t.Helper()
	_, err := c.Signal.Call(c.t.Context(), c.pid(key), wrapperspb.String("go"))
	c.must(err)
}

// open returns the processes of an actor that have not ended.
func (c *errands) open(key string) []*adminv1.Process {
	c.t.Helper()
	reply, err := extend.Engine(c.client).Admin().GetActor(c.t.Context(), &adminv1.GetActorRequest{Kind: c.Kind.Name, Key: key})
	c.must(err)
	return slices.DeleteFunc(reply.GetProcesses(), func(p *adminv1.Process) bool { return p.GetEnded() != nil })
}

// awaitStatus waits until a process of an actor has a status.
func (c *errands) awaitStatus(key string, status adminv1.Process_Status) {
	c.t.Helper()
	defer c.describeAfterFailure(key)
	awaitTrue(c.t, fmt.Sprint(status, " of ", key), func() bool {
		return slices.ContainsFunc(c.open(key), func(p *adminv1.Process) bool { return p.GetStatus() == status })
	})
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
	clock := engine.PartsOf(extend.Engine(c.client)).Actors().Clock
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
