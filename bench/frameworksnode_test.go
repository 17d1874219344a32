package bench

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"runtime"
	"runtime/pprof"
	"slices"
	"sync/atomic"
	"time"
)

// This file is a process of BenchmarkFrameworks. It has one node of a framework, and runs the loads that it gets over HTTP.

const (
	meterCallers = 64
	// meterWindow is the number of one-way calls that all callers together make before they wait. No mailbox refuses so many.
	meterWindow = 1 << 14
	idleMeters  = 100_000
	// meterTimeout bounds a request, and the wait for the one-way calls of a window.
	meterTimeout = 30 * time.Second
	// meterDeadline is the time that a caller gives each of its requests with a deadline.
	meterDeadline = 10 * time.Second
)

// meterNode is a node of a framework. Its actors are meters: they count one-way calls, and answer a request with the count.
type meterNode interface {
	// activate returns when a new actor of this node has answered a request.
	activate(key string) error
	// meter returns the calls to the actor with the key meterKey(i). It is on the server if this node is a client.
	meter(i int) meterCalls
	// address is where a client finds this node.
	address() string
	close()
}

func meterKey(i int) string { return fmt.Sprint("meter-", i) }

// meterCalls has the one-way call and the request of an actor, for one caller.
type meterCalls struct {
	count func() error
	total func() (int64, error)
	// totalInTime is total with a new deadline of meterDeadline. Only local actors need it.
	totalInTime func() (int64, error)
}

// meterSetup is the argument of the process.
type meterSetup struct {
	Framework, Role string
	// Etcd is the metadata store of a server and its client. Server is the address of the server.
	Etcd, Server string
	// Profile is the file for a CPU profile, or empty.
	Profile string
}

// The roles of a node. One that is alone has both the callers and the actors.
const (
	aloneRole  = "alone"
	serverRole = "server"
	clientRole = "client"
)

// meterLoad is one round.
type meterLoad struct {
	Work    string
	Callers int
	Length  time.Duration
}

// The work of a load. The result of noWork has the costs since the start of the process.
const (
	noWork         = "none"
	requestWork    = "request"
	deadlineWork   = "deadline"
	oneWayWork     = "one-way"
	activationWork = "activation"
)

// meterResult is what a load has done and used. Memory is in bytes, and is measured only for activations.
type meterResult struct {
	Calls, Allocations, Memory int64
	Took, CPU                  time.Duration
}

// meterProcess is the node of this process, with its callers.
type meterProcess struct {
	node    meterNode
	callers []meterCalls
}

// serveMeters returns two addresses: the one for loads, and that of the node.
func serveMeters(argument string) (addresses string, stop func(), err error) {
	var setup meterSetup
	if err := json.Unmarshal([]byte(argument), &setup); err != nil {
		return "", nil, err
	}
	all := frameworks()
	chosen := slices.IndexFunc(all, func(f framework) bool { return f.name == setup.Framework })
	node, err := all[chosen].start(setup)
	if err != nil {
		return "", nil, err
	}

	p := &meterProcess{node: node}
	for i := range meterCallers {
		if setup.Role != clientRole {
			if err := node.activate(meterKey(i)); err != nil {
				return "", nil, err
			}
		}
		p.callers = append(p.callers, node.meter(i))
	}

	if setup.Profile != "" {
		file, err := os.Create(setup.Profile) // the end of the process closes it
		if err != nil {
			return "", nil, err
		}
		if err := pprof.StartCPUProfile(file); err != nil {
			return "", nil, err
		}
	}

	loads := httptest.NewServer(p)
	stop = func() {
		pprof.StopCPUProfile()
		loads.Close()
		node.close()
	}
	return loads.Listener.Addr().String() + " " + node.address(), stop, nil
}

// ServeHTTP runs a load.
func (p *meterProcess) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var load meterLoad
	if err := json.NewDecoder(r.Body).Decode(&load); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}

	result, err := p.measure(load)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	json.NewEncoder(w).Encode(result)
}

func (p *meterProcess) measure(load meterLoad) (meterResult, error) {
	if load.Work == noWork {
		return usedSoFar()
	}

	run := p.call
	var memory int64
	if load.Work == activationWork {
		run = p.activate
		memory = heapAndStacks()
	}

	before, err := usedSoFar()
	if err != nil {
		return meterResult{}, err
	}
	calls, took, err := run(load)
	if err != nil {
		return meterResult{}, err
	}
	after, err := usedSoFar()

	r := meterResult{Calls: calls, Took: took, CPU: after.CPU - before.CPU, Allocations: after.Allocations - before.Allocations}
	if load.Work == activationWork {
		r.Memory = heapAndStacks() - memory
	}
	return r, err
}

// usedSoFar returns the costs of this process since its start.
func usedSoFar() (meterResult, error) {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	cpu, err := processCPU()
	return meterResult{CPU: cpu, Allocations: int64(m.Mallocs)}, err
}

func heapAndStacks() int64 {
	reachable := heap()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(reachable + m.StackInuse)
}

func (p *meterProcess) activate(load meterLoad) (calls int64, took time.Duration, err error) {
	var serial atomic.Int64
	took, err = drive(load.Callers, idleMeters, func(int) error {
		return p.node.activate(fmt.Sprintf("idle-%011d", serial.Add(1)))
	})
	return idleMeters, took, err
}

// call lets each caller call its own actor for the length of the load. It counts answered requests, or handled one-way calls.
func (p *meterProcess) call(load meterLoad) (calls int64, took time.Duration, err error) {
	var isOver atomic.Bool
	end := time.AfterFunc(load.Length, func() { isOver.Store(true) })
	defer end.Stop()

	var sum atomic.Int64
	took, err = drive(load.Callers, load.Callers, func(caller int) (err error) {
		var n int64
		switch m := p.callers[caller]; load.Work {
		case oneWayWork:
			n, err = m.countUntil(&isOver, meterWindow/load.Callers)
		case deadlineWork:
			n, err = askUntil(&isOver, m.totalInTime)
		default:
			n, err = askUntil(&isOver, m.total)
		}
		sum.Add(n)
		return err
	})
	return sum.Load(), took, err
}

func askUntil(isOver *atomic.Bool, ask func() (int64, error)) (calls int64, err error) {
	for ; !isOver.Load(); calls++ {
		if _, err := ask(); err != nil {
			return 0, err
		}
	}
	return calls, nil
}

// countUntil makes one-way calls. After each window, it waits until the actor has handled them.
func (m meterCalls) countUntil(isOver *atomic.Bool, window int) (calls int64, err error) {
	first, err := m.total()
	if err != nil {
		return 0, err
	}

	for !isOver.Load() {
		for range window {
			if err := m.count(); err != nil {
				return 0, err
			}
		}
		calls += int64(window)
		if err := m.awaitTotal(first + calls); err != nil {
			return 0, err
		}
	}
	return calls, nil
}

// awaitTotal asks until the actor has handled exactly so many one-way calls. Not every framework keeps a request behind them.
func (m meterCalls) awaitTotal(want int64) error {
	began := time.Now()
	for {
		got, err := m.total()
		if err != nil || got == want {
			return err
		}
		if got > want || time.Since(began) > meterTimeout {
			return fmt.Errorf("an actor has handled %d one-way calls, want %d", got, want)
		}
		time.Sleep(50 * time.Microsecond)
	}
}
