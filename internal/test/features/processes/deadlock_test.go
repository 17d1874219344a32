package processes

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// Buyers and sellers have the same processes. The key of a seller begins with "s".
var (
	buyers  = newTraders("shop.v1.Buyer")
	sellers = newTraders("shop.v1.Seller")
)

// soon is the time in which a deadlock is broken.
const soon = 15 * time.Second

// stepTimeout is the default timeout of a step.
const stepTimeout = 5 * time.Minute

type traders struct {
	kind    *cajun.Kind
	methods map[string]*cajun.Method[*wrappedInt, *wrappedInt]
}

func newTraders(name string) traders {
	k := traders{&cajun.Kind{Name: name, Delivery: guarantee.ExactlyOnce, Shards: 8}, make(map[string]*cajun.Method[*wrappedInt, *wrappedInt])}
	queues := map[string]*cajun.QueueOptions{"Ask": nil, "Other": nil, "Pair": {AtOnce: 2}, "Strict": {StrictOrder: true}, "Tight": {MaxLength: 1}}
	for method, queue := range queues {
		k.methods[method] = cajun.NewMethod[*wrappedInt, *wrappedInt](k.kind, method, cajun.MethodOptions{Process: true, Queue: queue})
	}
	return k
}

// traderPid is like a generated Pid with one method.
type traderPid struct {
	cajun.Pid
	method *cajun.Method[*wrappedInt, *wrappedInt]
}

func (p traderPid) Call(ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
	return p.method.Call(ctx, p.Pid, n)
}

func trader(from cajun.Caller, key, method string) traderPid {
	k := buyers
	if strings.HasPrefix(key, "s") {
		k = sellers
	}
	return traderPid{cajun.NewPid(from, k.kind, key), k.methods[method]}
}

// market runs processes whose request is the number of a script.
type market struct {
	*harness.World
	scripts harness.Scripts[script]

	mu sync.Mutex
	// added counts the scripts.
	added int
	// begun has the scripts whose code has begun, and results the ends of those that start has started.
	begun   map[int64]bool
	results []string
}

type script func(p *process) error

func newMarket(t *testing.T, opts ...cajun.Option) *market {
	m := &market{begun: make(map[int64]bool)}
	for _, k := range []traders{buyers, sellers} {
		var handlers []cajun.Handler[*order]
		for _, method := range k.methods {
			handlers = append(handlers, cajun.HandleProcessWithReply(method, m.run))
		}
		opts = append(opts, cajun.HostWithState(k.kind, newOrder, handlers...))
	}
	m.World = harness.Start(t, 3, opts...)
	return m
}

func (m *market) run(p *process, n *wrappedInt) (*wrappedInt, error) {
	m.mu.Lock()
	m.begun[n.GetValue()] = true
	m.mu.Unlock()
	return n, m.scripts.Get(n.GetValue())(p)
}

// add returns the request that runs a script.
func (m *market) add(code script) *wrappedInt {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.added++
	return number(m.scripts.Add(code))
}

// start starts a process that sleeps for a second, so that the others have started, too.
func (m *market) start(key, method string, code script) {
	request := m.add(after(time.Second, code))
	go func() {
		_, err := trader(m.Client(), key, method).Call(m.TB.Context(), request)
		m.mu.Lock()
		defer m.mu.Unlock()
		m.results = append(m.results, fmt.Sprint(err))
	}()
	time.Sleep(time.Millisecond)
}

// awaits returns a script that awaits a child.
func (m *market) awaits(key, method string, child script) script {
	request := m.add(child)
	return func(p *process) error {
		_, err := cajun.Await(p, fmt.Sprint("child ", request.GetValue()), trader(p, key, method).Call, request)
		return err
	}
}

// calls returns a script with a step that calls a process.
func (m *market) calls(key, method string, child script) script {
	request := m.add(child)
	return func(p *process) error {
		return p.Step("call", func(ctx context.Context, callKey string) error {
			_, err := trader(p, key, method).Call(cajun.WithIdempotencyKey(ctx, callKey), request)
			return err
		})
	}
}

// callsBriefly is calls with a step that is retried after 3 s.
func (m *market) callsBriefly(key, method string, child script) script {
	call := m.calls(key, method, child)
	return func(p *process) error { return call(p.With(cajun.StepOptions{Timeout: 3 * time.Second})) }
}

func returns(*process) error { return nil }

func after(d time.Duration, code script) script {
	return func(p *process) error {
		p.Sleep(fmt.Sprint("sleep ", d), d)
		return code(p)
	}
}

func both(a, b script) script {
	return func(p *process) error { return cajun.All(p, "both", 0, a, b) }
}

func either(a, b script) script {
	return func(p *process) error {
		_, err := cajun.First(p, "either", a, b)
		return err
	}
}

// want waits for d, and checks how many of the started processes have succeeded, and how many have the error of a deadlock. It returns that.
func (m *market) want(d time.Duration, succeeded, deadlocked int) (text string) {
	m.Helper()
	time.Sleep(d)
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, result := range m.results {
		switch {
		case result == "<nil>":
			succeeded--
		case strings.HasPrefix(result, "failed_precondition: a child process was not executed, because it is in a deadlock: "):
			deadlocked--
			text = result
		default:
			m.Errorf("a process has ended with %s", result)
		}
	}
	if succeeded != 0 || deadlocked != 0 {
		m.Fatalf("%d successes and %d deadlocks are missing in %q", succeeded, deadlocked, m.results)
	}
	return text
}

// wantSkipped checks the number of the scripts that have never begun.
func (m *market) wantSkipped(n int) {
	m.Helper()
	m.mu.Lock()
	defer m.mu.Unlock()
	if got := m.added - len(m.begun); got != n {
		m.Errorf("%d processes have never begun, want %d", got, n)
	}
}

// ring starts a process in each actor, which waits for one in the next actor.
func (m *market) ring(method string, wait func(key, method string, child script) script, keys ...string) {
	for i, key := range keys {
		m.start(key, method, wait(keys[(i+1)%len(keys)], method, returns))
	}
}

func TestDeadlockNamesCycle(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		m := newMarket(t, mode)
		m.start("ann", "Ask", m.awaits("sam", "Other", returns))
		m.start("sam", "Other", after(2*time.Second, m.awaits("ann", "Ask", returns)))
		const want = "shop.v1.Buyer/ann Ask (queued) → shop.v1.Buyer/ann Ask → shop.v1.Seller/sam Other (queued) → " +
			"shop.v1.Seller/sam Other → shop.v1.Buyer/ann Ask (queued). The removed child is shop.v1.Buyer/ann Ask, " +
			"which shop.v1.Seller/sam Other has started."
		if got := m.want(soon, 1, 1); !strings.Contains(got, want) {
			t.Errorf("the error is %s", got)
		}
	})
}

func TestDeadlockWarningNamesCycle(t *testing.T) {
	for name, c := range map[string]struct {
		option cajun.Option
		want   string
	}{
		"default":   {cajun.Options(), `cycle="shop.v1.Buyer Ask (queued) → shop.v1.Buyer Ask → shop.v1.Seller Other → shop.v1.Buyer Ask (queued)"`},
		"with keys": {cajun.WithLoggedKeys(), `cycle="shop.v1.Buyer/ann Ask (queued) → shop.v1.Buyer/ann Ask → shop.v1.Seller/sam Other → `},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				log := new(harness.Log)
				m := newMarket(t, c.option, log.Option())
				m.start("ann", "Ask", m.awaits("sam", "Other", m.awaits("ann", "Ask", returns)))
				m.want(soon, 0, 1)

				log.Want(t, c.want)
			})
		})
	}
}

// TestDeadlockOfBegunProcessesIsOnlyLogged has two processes whose steps wait for each other by their idempotency keys.
func TestDeadlockOfBegunProcessesIsOnlyLogged(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		log := new(harness.Log)
		m := newMarket(t, log.Option())
		requests := make(map[string]*wrappedInt)
		call := func(ctx context.Context, from cajun.Caller, key string) error {
			_, err := trader(from, key, "Ask").Call(cajun.WithIdempotencyKey(ctx, "only"), requests[key])
			return err
		}
		for key, other := range map[string]string{"a": "b", "b": "a"} {
			requests[key] = m.add(after(time.Second, func(p *process) error {
				return p.With(cajun.StepOptions{Timeout: 3 * time.Second}).Step("call", func(ctx context.Context, _ string) error {
					return call(ctx, p, other)
				})
			}))
		}
		for key := range requests {
			go func() { _ = call(t.Context(), m.Client(), key) }()
		}
		time.Sleep(soon)

		log.Want(t, "all of them have begun")
	})
}

// TestDeadlockFailsOneProcess also checks that the victim never runs.
func TestDeadlockFailsOneProcess(t *testing.T) {
	for name, c := range map[string]struct {
		start             func(m *market)
		within            time.Duration
		succeeded, failed int
	}{
		"two actors":                             {func(m *market) { m.ring("Ask", m.awaits, "a", "b") }, soon, 1, 1},
		"seven actors":                           {func(m *market) { m.ring("Ask", m.awaits, "a", "s1", "b", "c", "s2", "s3", "d") }, soon, 6, 1},
		"strict order":                           {func(m *market) { m.ring("Strict", m.awaits, "a", "b", "s") }, soon, 2, 1},
		"full queues":                            {func(m *market) { m.ring("Tight", m.awaits, "a", "b") }, time.Minute, 1, 1},
		"calls of steps":                         {func(m *market) { m.ring("Ask", m.callsBriefly, "a", "b", "s") }, soon, 2, 1},
		"call of its own":                        {func(m *market) { m.ring("Ask", m.calls, "a") }, stepTimeout + soon, 0, 1},
		"step that is retried after its timeout": {func(m *market) { m.ring("Ask", m.callsBriefly, "a") }, soon, 0, 1},
		"grandchild": {func(m *market) {
			m.start("a", "Ask", m.awaits("b", "Ask", m.awaits("a", "Ask", returns)))
		}, soon, 0, 1},
		"two methods of one actor": {func(m *market) {
			m.start("a", "Ask", m.awaits("a", "Other", m.callsBriefly("a", "Ask", returns)))
		}, soon, 0, 1},
		"all places of two queues": {func(m *market) {
			m.ring("Pair", m.awaits, "a", "b")
			m.ring("Pair", m.awaits, "a", "b")
		}, soon, 3, 1},
		"others wait for the cycle": {func(m *market) {
			m.ring("Ask", m.awaits, "a", "b")
			m.start("c", "Ask", after(10*time.Millisecond, m.awaits("a", "Ask", returns)))
			m.start("b", "Ask", returns)
		}, soon, 3, 1},
		"an Await beside a call": {func(m *market) {
			m.start("a", "Ask", m.awaits("b", "Ask", returns))
			m.start("b", "Ask", both(m.awaits("c", "Ask", after(3*time.Second, returns)), m.callsBriefly("a", "Ask", returns)))
		}, soon, 1, 1},
		"branch": {func(m *market) {
			m.ring("Ask", func(key, method string, child script) script { return both(m.awaits(key, method, child), returns) }, "a", "b")
		}, soon, 1, 1},
		"compensation": {func(m *market) {
			undo := m.awaits("b", "Ask", m.awaits("a", "Ask", returns))
			m.start("a", "Ask", either(after(2*time.Second, returns), func(p *process) error {
				p.Compensate(func(p *process) error {
					if err := undo(p); connect.CodeOf(err) != connect.CodeFailedPrecondition {
						return fmt.Errorf("the compensation has got %v", err)
					}
					return nil
				})
				return after(day, returns)(p)
			}))
		}, soon, 1, 0},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				m := newMarket(t, mode)
				c.start(m)
				m.want(c.within, c.succeeded, c.failed)
				time.Sleep(10 * time.Second)
				m.wantSkipped(1)
			})
		})
	}
}

// TestWaitsWithoutDeadlock has waits that look like a cycle, or last long, and end by themselves.
func TestWaitsWithoutDeadlock(t *testing.T) {
	const long = 20 * time.Second
	for name, c := range map[string]struct {
		start     func(m *market)
		succeeded int
	}{
		"chain": {func(m *market) {
			code := after(long, returns)
			for i := range 20 {
				code = m.awaits(fmt.Sprint(i), "Ask", code)
			}
			m.start("a", "Ask", code)
			m.start("b", "Ask", m.awaits("a", "Ask", returns))
		}, 2},
		"free place": {func(m *market) { m.ring("Pair", m.awaits, "a", "b") }, 2},
		"place that becomes free": {func(m *market) {
			m.start("a", "Pair", after(long, returns))
			m.start("a", "Pair", m.awaits("b", "Ask", returns))
			m.start("b", "Ask", m.awaits("a", "Pair", returns))
		}, 3},
		"timeout": {func(m *market) {
			m.start("a", "Ask", either(m.awaits("b", "Ask", returns), after(long, returns)))
			m.start("b", "Ask", m.awaits("a", "Ask", returns))
		}, 2},
		"running step": {func(m *market) {
			m.start("a", "Ask", either(m.awaits("b", "Ask", returns), func(p *process) error { return new(diary).step(p, "slow", long) }))
			m.start("b", "Ask", m.awaits("a", "Ask", returns))
		}, 2},
		"other child": {func(m *market) {
			m.start("a", "Ask", either(m.awaits("b", "Ask", returns), m.awaits("c", "Ask", after(long, returns))))
			m.start("b", "Ask", m.awaits("a", "Ask", returns))
		}, 2},
		"call with a deadline": {func(m *market) {
			request := m.add(returns)
			m.start("a", "Ask", func(p *process) error {
				return p.Step("call", func(ctx context.Context, key string) error {
					ctx, cancel := context.WithTimeout(ctx, long)
					defer cancel()
					if _, err := trader(p, "a", "Ask").Call(cajun.WithIdempotencyKey(ctx, key), request); connect.CodeOf(err) != connect.CodeDeadlineExceeded {
						return cajun.Final(err)
					}
					return nil
				})
			})
		}, 1},
		"step that gives up at its timeout": {func(m *market) {
			request := m.add(returns)
			m.start("a", "Ask", func(p *process) error {
				return p.With(cajun.StepOptions{Timeout: long}).Step("call", func(ctx context.Context, key string) error {
					if _, err := trader(p, "a", "Ask").Call(cajun.WithIdempotencyKey(ctx, key), request); connect.CodeOf(err) != connect.CodeDeadlineExceeded {
						return err
					}
					return nil
				})
			})
		}, 1},
		"call with a last attempt": {func(m *market) {
			call := m.calls("a", "Ask", returns)
			m.start("a", "Ask", func(p *process) error {
				err := call(p.With(cajun.StepOptions{Timeout: long / 2, Retry: guarantee.RetryPolicy{MaxAttempts: 2}}))
				if strings.Contains(fmt.Sprint(err), "deadlock") {
					return err
				}
				return nil
			})
		}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				m := newMarket(t, mode)
				c.start(m)
				m.want(long+soon, c.succeeded, 0)
			})
		})
	}
}

// TestUndetectedDeadlocks has cycles with a wait that the detector cannot follow. See docs/known-issues.md.
func TestUndetectedDeadlocks(t *testing.T) {
	for name, start := range map[string]func(m *market){
		"Wait": func(m *market) {
			m.start("a", "Ask", func(p *process) error {
				cajun.Wait(p, "answer", day, approved)
				return nil
			})
			m.start("b", "Ask", m.awaits("a", "Ask", returns)) // only then would it give the answer
		},
		"step with its own cancellation": func(m *market) {
			request := m.add(returns)
			m.start("a", "Ask", func(p *process) error {
				return p.With(cajun.StepOptions{Timeout: 3 * time.Second}).Step("call", func(ctx context.Context, key string) error {
					ctx, cancel := context.WithCancel(ctx)
					defer cancel()
					_, err := trader(p, "a", "Ask").Call(cajun.WithIdempotencyKey(ctx, key), request)
					return err
				})
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				m := newMarket(t)
				start(m)
				m.want(2*soon, 0, 0)
				m.wantSkipped(1)
			})
		})
	}
}

// TestStepGivesUpAtDefaultTimeout has a cycle that the first attempt of a step ends by itself.
func TestStepGivesUpAtDefaultTimeout(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		m := newMarket(t, mode)
		request := m.add(returns)
		m.start("a", "Ask", func(p *process) error {
			return p.Step("call", func(ctx context.Context, key string) error {
				_, err := trader(p, "a", "Ask").Call(cajun.WithIdempotencyKey(ctx, key), request)
				if connect.CodeOf(err) == connect.CodeDeadlineExceeded {
					return nil
				}
				return err
			})
		})
		m.want(stepTimeout+soon, 1, 0)
		m.wantSkipped(0)
	})
}

// TestDeadlockAfterOtherBranch closes the cycle in an actor where no process waits for its turn, and without a new start.
func TestDeadlockAfterOtherBranch(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		m := newMarket(t, mode)
		m.start("a", "Ask", m.awaits("b", "Ask", both(m.awaits("a", "Ask", returns), after(time.Minute, returns))))
		m.want(time.Minute, 0, 0)
		m.want(soon, 0, 1)
	})
}

// TestDeadlockSurvivesCrash loses the first searches, so only the stored data shows the cycle, as after an update from v0.5.0.
func TestDeadlockSurvivesCrash(t *testing.T) {
	for name, find := range map[string]func(m *market){
		"next question": func(m *market) {
			m.Advance(10 * time.Minute)
			m.want(soon, 1, 1)
		},
		"next start": func(m *market) {
			m.start("a", "Ask", returns)
			m.want(soon, 2, 1)
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				m := newMarket(t)
				m.ring("Ask", m.awaits, "a", "s")
				time.Sleep(1500 * time.Millisecond)
				for i := range m.Size() {
					m.Kill(i)
				}
				for i := range m.Size() {
					m.Restart(i)
				}
				m.want(30*time.Second, 0, 0)
				find(m)
				m.wantSkipped(1)
			})
		})
	}
}

// TestDeadlockErrorIsStored lets the parent go on after the error, and then run again on another node.
func TestDeadlockErrorIsStored(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		m := newMarket(t, mode)
		var mu sync.Mutex
		var texts []string
		await := m.awaits("a", "Ask", returns)
		m.start("a", "Ask", m.awaits("b", "Ask", func(p *process) error {
			err := await(p)
			mu.Lock()
			texts = append(texts, fmt.Sprint(err))
			mu.Unlock()
			p.Sleep("later", 30*time.Second)
			return err
		}))
		time.Sleep(5 * time.Second)
		owner := m.Owner(trader(m.Client(), "b", "Ask").Pid)
		m.Crash(owner)
		m.want(time.Minute, 0, 1)

		mu.Lock()
		defer mu.Unlock()
		if len(texts) < 2 || len(slices.Compact(texts)) != 1 {
			t.Errorf("the runs have got %q", texts)
		}
	})
}

// TestLongWaitsLeaveMemory has a cycle that is no deadlock, so each search finds nothing. Only the questions of the Awaits load the actors again.
func TestLongWaitsLeaveMemory(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	harness.FakeTime(t, func(t *testing.T) {
		m := newMarket(t)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second) // a caller that waits would keep the actor in memory
		defer cancel()
		later(ctx, trader(m.Client(), "a", "Ask").Call, m.add(after(time.Second, either(m.awaits("s", "Ask", returns), after(day, returns)))).GetValue())
		later(ctx, trader(m.Client(), "s", "Ask").Call, m.add(after(time.Second, m.awaits("a", "Ask", returns))).GetValue())
		inMemory := func() (n float64) {
			for i := range m.Size() {
				n += gauge(t, m.Node(i), "cajun_actors{")
			}
			return n
		}
		m.want(10*time.Second, 0, 0)
		if inMemory() != 2 {
			t.Fatalf("at first, %v actors are in memory", inMemory())
		}

		time.Sleep(2 * time.Minute)
		for range 7 {
			m.want(time.Minute, 0, 0)
			if inMemory() != 0 {
				t.Fatalf("%v actors are in memory", inMemory())
			}
		}
	})
}
