package admission

import (
	"fmt"
	"time"
)

// A scenario sets up a simulation.
type scenario func(w *simulation)

// storeCapacity is the number of actors per second that narrow serves at the scale 1.
const storeCapacity = 400

func narrow() store { return store{each: second / storeCapacity, latency: 2 * ms} }

// fast is a turn that needs hardly any time before its commit.
func fast() step { return steps(handler(computes(100*us)), commits) }

// ofCores and ofStore return the calls per second that are this many times the capacity.
func (w *simulation) ofCores(times float64, each time.Duration) float64 {
	return times * float64(w.cores) / each.Seconds()
}
func (w *simulation) ofStore(times float64) float64 { return times * storeCapacity * w.scale }

// offer adds calls with a timeout of one second.
func (w *simulation) offer(name string, perSecond float64, until time.Duration, does step) {
	w.add(flow{name: name, perSecond: perSecond, until: until, timeout: second, does: does})
}

// spin adds goroutines of the program that compute all the time.
func (w *simulation) spin(perCore int, from, until time.Duration) {
	n := w.node(0)
	var again func()
	again = func() {
		if w.now < until {
			n.wake(func() { n.compute(n.about(timeSlice*3/4), again) })
		}
	}
	for range perCore * w.cores {
		w.after(from, again)
	}
}

func scenarios() map[string]scenario {
	all := make(map[string]scenario)
	for _, add := range []func(map[string]scenario){loadScenarios, processorScenarios, serviceScenarios, storeScenarios, sharingScenarios,
		transactionScenarios, queryScenarios, gatewayScenarios, proofScenarios} {
		add(all)
	}
	return all
}

func loadScenarios(all map[string]scenario) {
	for _, times := range []float64{0.5, 2, 10} {
		all[fmt.Sprint("processors x", times)] = func(w *simulation) {
			w.offer("calls", w.ofCores(times, 20*ms), 4*second, handler(computes(20*ms)))
		}
		all[fmt.Sprint("commits x", times)] = func(w *simulation) {
			w.store = narrow()
			w.offer("calls", w.ofStore(times), 4*second, fast())
		}
	}
	all["batches"] = func(w *simulation) {
		w.store = narrow()
		w.store.writers = 2
		w.offer("calls", w.ofStore(3), 6*second, fast())
	}
	all["loads"] = func(w *simulation) {
		w.store = narrow()
		w.offer("calls", w.ofStore(3)/4, 6*second, steps(loads, handler(loads, loads, loads)))
	}
	all["short timeout"] = func(w *simulation) {
		w.store = narrow()
		w.add(flow{name: "calls", perSecond: w.ofStore(2), until: 4 * second, timeout: 200 * ms, does: fast()})
	}
	all["several calls with one deadline"] = func(w *simulation) {
		w.store = narrow()
		w.store.latency = 20 * ms
		w.store.writers = 2
		w.add(flow{name: "calls", perSecond: w.ofStore(3) / 3, until: 6 * second, timeout: second, does: fast(), follows: 2})
	}
	all["burst during steady load"] = func(w *simulation) {
		w.store = narrow()
		w.offer("calls", w.ofStore(0.7), 4*second, fast())
		w.add(flow{name: "burst", lane: "calls", burst: w.ofStore(3), from: 1900 * ms, timeout: second, does: fast()})
	}
	all["burst during cheap calls"] = func(w *simulation) {
		w.offer("calls", w.ofCores(0.5, 20*ms)*4, 3*second, handler(computes(ms)))
		w.add(flow{name: "burst", lane: "calls", burst: w.ofCores(3, 20*ms), from: 1900 * ms, timeout: second, does: handler(computes(20 * ms))})
	}
	all["bursts"] = func(w *simulation) {
		w.store = narrow()
		for i := range time.Duration(3) {
			w.add(flow{name: "calls", burst: w.ofStore(0.7), from: i * 4 * second, timeout: second, does: fast()})
		}
	}
}

func processorScenarios(all map[string]scenario) {
	all["processors and commits"] = func(w *simulation) {
		w.store = store{latency: 5 * ms, writers: 2}
		w.offer("calls", w.ofCores(2, 8*ms), 4*second, steps(handler(computes(8*ms)), commits))
	}
	all["long handlers"] = func(w *simulation) {
		w.offer("calls", w.ofCores(3, 200*ms), 10*second, handler(computes(200*ms)))
	}
	all["others beside full processors"] = func(w *simulation) {
		w.store.latency = 20 * ms
		w.offer("flood", w.ofCores(3, 20*ms), 5*second, handler(computes(20*ms)))
		w.offer("cheap", 200*w.scale, 5*second, fast())
		w.add(flow{name: "waiting", perSecond: 100 * w.scale, until: 5 * second, timeout: 4 * second, does: handler(waits(2 * second))})
	}
	all["short timeout beside full processors"] = func(w *simulation) {
		w.store.latency = 2 * ms
		w.add(flow{name: "batch", burst: w.ofCores(4, 20*ms), timeout: time.Minute, does: handler(computes(20 * ms))})
		w.add(flow{name: "users", perSecond: 50 * w.scale, until: 4 * second, timeout: 200 * ms, does: fast()})
	}
	all["other goroutines"] = func(w *simulation) {
		w.spin(12, 0, 4*second)
		w.add(flow{name: "calls", perSecond: 600 * w.scale, until: 4 * second, timeout: 2 * second, does: handler(computes(50 * us))})
	}
	all["long calls beside other goroutines"] = func(w *simulation) {
		w.spin(8, 0, 6*second)
		w.add(flow{name: "calls", perSecond: w.ofCores(0.2, 30*ms), until: 6 * second, timeout: 2 * second, does: handler(computes(30 * ms))})
	}
	beside := func(does step) scenario {
		return func(w *simulation) {
			w.offer("flood", w.ofCores(2, 40*ms), 7*second, handler(computes(40*ms)))
			w.add(flow{name: "waiting", perSecond: 50 * float64(w.cores), until: 7 * second, from: 2 * second, timeout: 3 * second, does: does})
		}
	}
	all["service beside full processors"] = beside(handler(waits(second)))
	all["slow actor beside full processors"] = beside(handler(callsNode(1, waits(second))))
	all["processors fill beside a slow actor"] = func(w *simulation) {
		w.add(flow{name: "flood", perSecond: w.ofCores(2, 40*ms), from: 2 * second, until: 6 * second, timeout: second, does: handler(computes(40 * ms))})
		w.add(flow{name: "waiting", perSecond: 200 * w.scale, until: 6 * second, timeout: 2 * second, does: handler(callsNode(1, waits(second)))})
	}
	all["processors come and go"] = func(w *simulation) {
		w.spin(4, 2*second, 4*second)
		w.offer("calls", w.ofCores(0.8, 20*ms), 7*second, handler(computes(20*ms)))
	}
	all["heavy after light"] = func(w *simulation) {
		w.offer("calls", 1000*w.scale, second, handler(waits(700*ms)))
		w.add(flow{name: "heavy", lane: "calls", burst: w.ofCores(3, 50*ms), from: 12 * second, timeout: second, does: handler(computes(50 * ms))})
	}
}

func serviceScenarios(all map[string]scenario) {
	all["slow service"] = func(w *simulation) {
		w.store.latency = 2 * ms
		w.offer("calls", 1000*w.scale, 2*second, steps(handler(waits(700*ms)), commits))
	}
	all["slow service behind an actor"] = func(w *simulation) {
		w.add(flow{name: "calls", perSecond: 300 * w.scale, until: 3 * second, timeout: 3 * second, does: handler(callsNode(1, waits(2*second)))})
	}
	all["service before processors"] = func(w *simulation) {
		w.offer("calls", w.ofCores(2, 20*ms), 10*second, handler(waits(300*ms), computes(20*ms)))
	}
	all["processors before service"] = func(w *simulation) {
		w.offer("calls", w.ofCores(2, 20*ms), 8*second, handler(computes(20*ms), waits(500*ms)))
	}
	all["service before commits"] = func(w *simulation) {
		w.store = narrow()
		w.offer("calls", w.ofStore(2), 12*second, steps(handler(waits(600*ms)), commits))
	}
	all["very slow service before commits"] = func(w *simulation) {
		w.store = narrow()
		w.add(flow{name: "calls", perSecond: w.ofStore(1.5) / 4, until: 40 * second, timeout: 5 * second, does: steps(handler(waits(3*second)), commits)})
		w.store.each *= 4
	}
	all["batch with a very slow service"] = func(w *simulation) {
		w.store = narrow()
		w.store.each *= 4
		w.add(flow{name: "calls", burst: w.ofStore(40) / 4, timeout: 2 * time.Minute, does: steps(handler(waits(5*second)), commits)})
	}
	all["patient calls with a very slow service"] = func(w *simulation) {
		w.store = narrow()
		w.store.each *= 8
		w.add(flow{name: "calls", perSecond: w.ofStore(1.5) / 8, until: time.Minute, timeout: 2 * time.Minute,
			does: steps(handler(waits(5*second)), commits)})
	}
	all["stuck outside of handlers"] = func(w *simulation) {
		w.add(flow{name: "stuck", lane: "calls", burst: firstLimit, timeout: time.Minute, does: waits(10 * second)})
		w.offer("calls", 100*w.scale, 3*second, handler(computes(ms)))
	}
	all["bursts to a slow actor"] = func(w *simulation) {
		for i := range time.Duration(4) {
			w.add(flow{name: "calls", burst: 500 * w.scale, from: i * 2500 * ms, timeout: second, does: handler(callsNode(1, waits(600*ms)))})
		}
	}
	getsSlow := func(at time.Duration) scenario {
		return func(w *simulation) {
			w.store = narrow()
			w.add(flow{name: "flood", lane: "calls", perSecond: w.ofStore(2), until: at, timeout: second, does: fast()})
			w.add(flow{name: "calls", perSecond: w.ofStore(0.8), from: at, until: at + 5*second, timeout: second,
				does: steps(handler(waits(600*ms)), commits)})
		}
	}
	all["service gets slow"] = getsSlow(2 * second)
	all["service gets slow in an overload"] = getsSlow(5 * second)
}

func storeScenarios(all map[string]scenario) {
	slower := func(latency, timeout, until time.Duration) scenario {
		return func(w *simulation) {
			w.store.latency = 20 * ms
			w.after(second, func() { w.store.latency = latency })
			w.add(flow{name: "calls", perSecond: 300 * w.scale, until: until, timeout: timeout, does: fast()})
		}
	}
	all["store gets slow"] = slower(400*ms, second, 10*second)
	all["store gets very slow"] = slower(2*second, 10*second, 20*second)
	all["slow and narrow store"] = func(w *simulation) {
		w.store = narrow()
		w.store.latency = 400 * ms
		w.offer("calls", w.ofStore(2), 10*second, fast())
	}
	all["store loses and gains capacity"] = func(w *simulation) {
		w.store = narrow()
		w.after(2*second, func() { w.store.each *= 8 })
		w.after(6*second, func() { w.store.each /= 8 })
		w.offer("calls", w.ofStore(1.5), 9*second, fast())
	}
	all["outage"] = func(w *simulation) {
		w.store = narrow()
		w.after(second, func() { w.store.busyUntil = 21 * second })
		w.add(flow{name: "hasty", lane: "calls", perSecond: 20 * w.scale, until: 25 * second, timeout: second, does: fast()})
		w.add(flow{name: "patient", lane: "calls", perSecond: 20 * w.scale, until: 25 * second, timeout: 30 * second, does: fast()})
	}
	all["stuck commits"] = func(w *simulation) {
		w.store.latency = 50 * ms
		for range 4 {
			w.node(0).commits.Begin()
		}
		w.offer("calls", 100, 20*second, fast())
		w.add(flow{name: "calls", perSecond: 1000 * w.scale, from: 20 * second, until: 22 * second, timeout: second, does: fast()})
	}
}

func sharingScenarios(all map[string]scenario) {
	shared := func(nodes int, latency, until time.Duration) scenario {
		return func(w *simulation) {
			w.store = narrow()
			w.store.latency = latency
			for i := range nodes {
				w.add(flow{name: "calls", node: i, perSecond: w.ofStore(2) / float64(nodes), until: until, timeout: second, does: fast()})
			}
		}
	}
	all["four nodes on one store"] = shared(4, 2*ms, 10*second)
	all["twelve nodes on one store"] = shared(12, 20*ms, 15*second)
	all["batches of four nodes"] = func(w *simulation) {
		shared(4, 2*ms, 20*second)(w)
		w.store.writers = 1
	}
	all["small node beside a large one"] = func(w *simulation) {
		w.store = narrow()
		w.offer("large", w.ofStore(2), 12*second, fast())
		for i := range time.Duration(10) {
			w.add(flow{name: "small", node: 1, burst: w.ofStore(0.5), from: i * 1200 * ms, timeout: second, does: fast()})
		}
	}
	all["light method beside a full store"] = func(w *simulation) {
		w.store = narrow()
		w.offer("flood", w.ofStore(2), 6*second, fast())
		w.add(flow{name: "light", perSecond: w.ofStore(0.25), from: 2 * second, until: 6 * second, timeout: second,
			does: steps(handler(waits(400*ms)), commits)})
	}
	all["a node comes late"] = func(w *simulation) {
		w.store = narrow()
		w.offer("first", w.ofStore(1.5), 10*second, fast())
		w.add(flow{name: "second", node: 1, perSecond: w.ofStore(0.4), from: 2 * second, until: 10 * second, timeout: second, does: fast()})
	}
	all["bursts on two nodes"] = func(w *simulation) {
		w.store = narrow()
		w.store.each *= 4
		w.add(flow{name: "calls", burst: w.ofStore(20) / 4, timeout: 30 * second, does: fast()})
		w.add(flow{name: "calls", node: 1, burst: w.ofStore(9) / 4, from: second, timeout: 15 * second, does: fast()})
	}
	all["unequal bursts on two nodes"] = func(w *simulation) {
		w.store = narrow()
		w.store.each *= 4
		w.add(flow{name: "relaxed", burst: w.ofStore(20) / 4, timeout: time.Minute, does: fast()})
		w.add(flow{name: "urgent", node: 1, burst: w.ofStore(10) / 4, from: second, timeout: 15 * second, does: fast()})
	}
	all["others beside a full store"] = func(w *simulation) {
		w.store = narrow()
		w.offer("flood", w.ofStore(3), 6*second, fast())
		w.offer("others", w.ofStore(0.2), 6*second, fast())
		w.offer("readers", w.ofStore(1), 6*second, handler(waits(100*ms)))
	}
	all["batch beside users"] = func(w *simulation) {
		w.store = narrow()
		w.add(flow{name: "batch", burst: w.ofStore(4), from: second, timeout: time.Minute, does: fast()})
		w.add(flow{name: "users", perSecond: w.ofStore(0.1), until: 6 * second, timeout: 250 * ms, does: fast()})
	}
	all["mixed timeouts"] = func(w *simulation) {
		w.store = narrow()
		w.offer("calls", w.ofStore(1), 6*second, fast())
		w.add(flow{name: "following", lane: "calls", perSecond: w.ofStore(1), until: 6 * second, timeout: 150 * ms, does: fast()})
	}
}

func transactionScenarios(all map[string]scenario) {
	all["busy actors"] = func(w *simulation) {
		actors := int(8 * w.scale)
		w.offer("calls", 3*float64(actors)*50, 6*second, handler(calls(actors, waits(20*ms))))
	}
	all["slow actors"] = func(w *simulation) {
		actors := int(40 * w.scale)
		w.offer("calls", 2*float64(actors)*10, 8*second, handler(calls(actors, waits(100*ms))))
	}
	all["burst to busy actors"] = func(w *simulation) {
		actors := int(8 * w.scale)
		w.add(flow{name: "calls", burst: float64(200 * actors), timeout: 2 * second, does: handler(calls(actors, waits(20*ms)))})
	}
	all["one busy actor"] = func(w *simulation) {
		w.offer("calls", 100*w.scale, 4*second, handler(calls(1000, waits(5*ms))))
		w.add(flow{name: "flood", lane: "calls", perSecond: 400, until: 4 * second, timeout: second, does: handler(calls(1, waits(5*ms)))})
	}
	all["one actor waits for the store"] = func(w *simulation) {
		w.store = narrow()
		w.store.writers = 2
		common := handler(calls(1, loads))
		w.offer("calls", w.ofStore(2), 6*second, fast())
		w.add(flow{name: "common", lane: "calls", perSecond: 30, until: 6 * second, timeout: second, does: steps(common, commits)})
	}
	all["common actor"] = func(w *simulation) {
		w.store = narrow()
		w.store.writers = 1
		w.offer("calls", w.ofStore(3), 6*second, steps(handler(computes(100*us)), commitsInTurn()))
	}
	all["full processors of another node"] = func(w *simulation) {
		w.offer("calls", w.ofCores(3, 20*ms), 6*second, handler(callsNode(1, computes(20*ms))))
	}
	all["loads of two nodes"] = func(w *simulation) {
		w.store = narrow()
		for i := range 2 {
			w.add(flow{name: "calls", node: i, perSecond: w.ofStore(3) / 4, until: 6 * second, timeout: second,
				does: steps(loads, handler(callsNode(1-i, loads)))})
		}
	}
	all["calls to a flooded node"] = func(w *simulation) {
		w.store = narrow()
		w.offer("calls", w.ofStore(0.3), 8*second, handler(callsNode(1, commits)))
		w.add(flow{name: "flood", node: 1, perSecond: w.ofStore(2), until: 8 * second, timeout: second, does: fast()})
	}
}

func queryScenarios(all map[string]scenario) {
	all["queries"] = func(w *simulation) {
		w.store = narrow()
		w.offer("query", w.ofStore(3), 5*second, queries)
	}
	all["slow queries"] = func(w *simulation) {
		w.store.latency = 400 * ms
		w.offer("query", 15, 8*second, queries)
		w.add(flow{name: "query", burst: 100, from: second, timeout: second, does: queries})
	}
	beside := func(does step) scenario {
		return func(w *simulation) {
			w.store = narrow()
			w.add(flow{name: "query", perSecond: w.ofStore(2), until: 6 * second, timeout: 4 * second, does: queries})
			w.add(flow{name: "calls", perSecond: w.ofStore(0.5), until: 6 * second, timeout: 500 * ms, does: does})
		}
	}
	all["queries beside commits"] = beside(fast())
	all["queries beside a flood of commits"] = func(w *simulation) {
		w.store = narrow()
		w.offer("query", w.ofStore(1), 8*second, queries)
		w.offer("calls", w.ofStore(2), 8*second, fast())
	}
	all["queries beside loads"] = beside(loads)
	all["queries beside processors"] = func(w *simulation) {
		w.store.latency = 5 * ms
		w.offer("query", w.ofCores(1, 20*ms), 5*second, steps(queries, computes(20*ms)))
		w.offer("calls", w.ofCores(1, 20*ms), 5*second, handler(computes(20*ms)))
	}
	all["a query before each call"] = func(w *simulation) {
		w.store.latency = 5 * ms
		w.add(flow{name: "calls", perSecond: w.ofCores(3, 40*ms), until: 6 * second, timeout: second, follows: 1,
			query: steps(queries, computes(10*ms)), does: handler(computes(30 * ms))})
	}
	all["queries that compute"] = func(w *simulation) {
		w.store.latency = 5 * ms
		w.add(flow{name: "query", perSecond: w.ofCores(2, 8*ms), until: 3 * second, timeout: 4 * second, does: steps(queries, computes(8*ms))})
	}
}

// gatewayScenarios offers ten times the capacity of the store. The arrivals alone would need all processors, and wait this long for one.
func gatewayScenarios(all map[string]scenario) {
	flood := func(w *simulation, wait time.Duration, does step) {
		w.store = narrow()
		arrival := time.Duration(1.1 * float64(w.cores) / w.ofStore(10) * float64(second))
		w.add(flow{name: "calls", perSecond: w.ofStore(10), until: 8 * second, timeout: second, does: does,
			arrival: arrival, connections: w.cores * int(wait/arrival)})
	}
	all["refusals"] = func(w *simulation) { flood(w, 60*ms, fast()) }
	all["refusals on many connections"] = func(w *simulation) {
		flood(w, 400*ms, fast())
		w.flows[0].timeout, w.flows[0].until = 5*second, 20*second
	}
	for name, does := range map[string]step{"calls": fast(), "query": queries} {
		all["refusals of the gateway beside "+name] = func(w *simulation) {
			flood(w, 90*ms, nil)
			w.flows[0].name, w.flows[0].hasNoSlots = "flood", true
			w.offer(name, w.ofStore(0.9), 8*second, does)
		}
	}
	all["refusals beside stale calls"] = func(w *simulation) { // these have used most of their time before they arrive
		w.store = narrow()
		w.store.latency = 40 * ms
		w.offer("calls", w.ofStore(2), 6*second, fast())
		w.add(flow{name: "stale", lane: "calls", perSecond: w.ofStore(4), until: 6 * second, timeout: 20 * ms, does: fast()})
	}
	all["refusals beside batches"] = func(w *simulation) {
		flood(w, 60*ms, fast())
		w.store.writers = 4
	}
	all["refusals beside transactions"] = func(w *simulation) { flood(w, 60*ms, steps(handler(calls(4096, computes(100*us))), commits)) }
	all["refusals beside long handlers"] = func(w *simulation) { flood(w, 30*ms, steps(handler(computes(20*ms)), commits)) }
	for name, each := range map[string]time.Duration{"large": 10 * ms, "huge": 150 * ms} {
		all["refusals beside "+name+" states"] = func(w *simulation) {
			w.add(flow{name: "calls", perSecond: w.ofCores(10, each), until: 6*second + 200*each, timeout: second + 25*each, does: steps(computes(each), fast())})
		}
	}
}

// proofScenarios have overloads that last, and loads that only look like one. A commit alone takes 12.5 ms.
func proofScenarios(all map[string]scenario) {
	disk := store{each: second / storeCapacity, latency: 10 * ms, writers: 4}
	lasting := func(nodes int, times float64, f flow) scenario {
		return func(w *simulation) {
			w.store = disk
			for i := range nodes {
				w.add(flow{name: "first", lane: "calls", node: i, burst: 1, from: time.Duration(i) * 20 * ms, timeout: second, does: fast()})
				own := f
				own.name, own.node, own.does = "calls", i, fast()
				own.from, own.perSecond = second/2, w.ofStore(times)/float64(nodes)
				w.add(own)
			}
		}
	}
	all["lasting overload"] = lasting(1, 2, flow{until: 25 * second, timeout: second})
	all["lasting overload of three nodes"] = lasting(3, 2, flow{until: 25 * second, timeout: second})
	all["slight overload"] = lasting(1, 1.1, flow{until: 45 * second, timeout: second})
	all["slight overload of three nodes"] = lasting(3, 1.1, flow{until: 45 * second, timeout: second})
	all["untimed calls"] = lasting(1, 2, flow{until: 50 * second, timeout: 30 * second, isUntimed: true})
	all["untimed calls in a full gateway"] = lasting(1, 2, flow{until: 25 * second, timeout: 30 * second, isUntimed: true, slots: 1024})
	all["untimed calls beside a flood"] = func(w *simulation) {
		lasting(1, 2, flow{until: 10 * second, timeout: second})(w)
		w.add(flow{name: "untimed", lane: "calls", perSecond: w.ofStore(0.1), until: 10 * second, timeout: 30 * second, isUntimed: true, does: fast()})
	}
	all["untimed calls that run long"] = func(w *simulation) {
		w.add(flow{name: "calls", perSecond: w.ofCores(2, 200*ms), until: time.Minute, timeout: 30 * second, isUntimed: true,
			does: handler(computes(200*ms), waits(12*second))})
	}
	all["store gets slower in an overload"] = func(w *simulation) {
		lasting(1, 2, flow{until: 25 * second, timeout: second})(w)
		w.store.writers = 0
		w.after(5*second, func() { w.store.latency = 120 * ms })
	}
	all["overload beside a batch of another node"] = func(w *simulation) {
		lasting(1, 1.5, flow{until: 25 * second, timeout: second})(w)
		w.add(flow{name: "batch", node: 1, workers: int(60 * w.scale), until: 25 * second, timeout: time.Minute, does: fast()})
	}
	all["bursts after a refused one"] = func(w *simulation) {
		w.store = disk
		w.add(flow{name: "large", lane: "calls", burst: w.ofStore(2), timeout: second, does: fast()})
		w.add(flow{name: "calls", perSecond: w.ofStore(4), from: 1200 * ms, until: 1250 * ms, timeout: second, does: fast()})
	}
	all["batch after a refused burst"] = func(w *simulation) {
		lasting(1, 0.01, flow{until: 12 * second, timeout: second})(w)
		w.add(flow{name: "burst", lane: "calls", burst: w.ofStore(2), from: second / 2, timeout: second, does: fast()})
		w.add(flow{name: "batch", workers: int(150 * w.scale), from: 2 * second, until: 11 * second, timeout: time.Minute, does: fast()})
		w.add(flow{name: "other", node: 1, workers: int(60 * w.scale), from: 2 * second, until: 11 * second, timeout: time.Minute, does: fast()})
	}
	all["burst after an overload"] = func(w *simulation) {
		lasting(1, 2, flow{until: 5 * second, timeout: second})(w)
		w.add(flow{name: "burst", lane: "calls", perSecond: w.ofStore(6), from: 7 * second, until: 7100 * ms, timeout: second, does: fast()})
	}
	afterFlood := func(waits, timeout, pause time.Duration) scenario {
		return func(w *simulation) {
			lasting(1, 3, flow{until: 8 * second, timeout: timeout})(w)
			w.add(flow{name: "workers", lane: "calls", workers: int(w.ofStore(waits.Seconds())), pause: pause, from: second / 2, until: 40 * second,
				timeout: timeout, does: fast()})
		}
	}
	all["workers after a flood"] = afterFlood(350*ms, second, leastRetry)
	all["workers with long pauses after a flood"] = afterFlood(1500*ms, 4*second, second)
}
