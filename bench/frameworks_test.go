package bench

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
)

const (
	frameworkRounds = 5
	frameworkRound  = 200 * time.Millisecond
)

// frameworkCase is a row in the tables of BenchmarkFrameworks.
type frameworkCase struct {
	name, title string
	isRemote    bool
	load        meterLoad
}

func frameworkCases() []frameworkCase {
	calls := []struct{ where, work, title string }{
		{"local", requestWork, "request"},
		{"local", deadlineWork, "request with a deadline"},
		{"local", oneWayWork, "one-way call"},
		{"remote", requestWork, "request"},
		{"remote", oneWayWork, "one-way call"},
	}

	var all []frameworkCase
	for _, c := range calls {
		for _, n := range []int{1, meterCallers} {
			all = append(all, frameworkCase{
				name:     c.where + "/" + c.work + "/" + name(n),
				title:    c.where + " " + c.title + ", " + atOnce(n),
				isRemote: c.where == "remote",
				load:     meterLoad{Work: c.work, Callers: n, Length: frameworkRound},
			})
		}
	}
	return append(all, frameworkCase{name: "activation", title: "activation", load: meterLoad{Work: activationWork, Callers: 8}})
}

// BenchmarkFrameworks compares actors without a stored state with those of Proto.Actor, and with bare channels. It has rounds of its own,
// and runs only if it is named.
func BenchmarkFrameworks(b *testing.B) {
	if !strings.Contains(flagValue[string]("test.bench"), "Frameworks") {
		b.Skip("it runs only if it is named")
	}

	for _, c := range frameworkCases() {
		b.Run(c.name, func(b *testing.B) {
			var systems []*meterSystem
			for _, f := range frameworks() {
				systems = append(systems, &meterSystem{b: b, column: f.name, program: os.Args[0], framework: f})
			}
			if before := flagValue[string]("before"); before != "" {
				systems = append(systems, &meterSystem{b: b, column: "before", program: before, framework: frameworks()[0]})
			}
			for _, s := range systems {
				defer s.stop()
			}

			for round := range frameworkRounds {
				for i := range systems {
					systems[(i+round)%len(systems)].measure(c)
				}
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

// meterSystem has the processes of one framework: a single node, or a server and its client.
type meterSystem struct {
	b               *testing.B
	column, program string
	framework       framework
	client          *http.Client
	nodes           []string // the addresses at which they take loads
	stops           []func()
}

func (s *meterSystem) start(c frameworkCase) {
	s.client = httpClient(s.b)
	setup := meterSetup{Framework: s.framework.name, Role: aloneRole}
	if c.isRemote {
		if s.framework.needsEtcd {
			setup.Etcd = s.spawn("etcd", "")
		}
		setup.Role = serverRole
		setup.Server = s.startNode(setup)
		setup.Role = clientRole
	}
	s.startNode(setup)
}

// startNode returns the address at which the framework's client finds the node.
func (s *meterSystem) startNode(setup meterSetup) string {
	if file := flagValue[string]("nodeprofile"); file != "" && s.column == "cajun" {
		setup.Profile = file + "-" + setup.Role
	}
	argument, err := json.Marshal(setup)
	if err != nil {
		s.b.Fatal(err)
	}

	forLoads, forClient, _ := strings.Cut(s.spawn("meters", string(argument)), " ")
	s.nodes = append(s.nodes, forLoads)
	return forClient
}

func (s *meterSystem) spawn(what, argument string) (address string) {
	address, stop, err := spawnFrom(s.program, what, argument)
	if err != nil {
		s.b.Fatal(err)
	}
	s.stops = append(s.stops, stop)
	return address
}

func (s *meterSystem) stop() {
	for _, stop := range slices.Backward(s.stops) {
		stop()
	}
	s.stops = nil
	s.nodes = nil
}

// measure prints the result of one round like that of a benchmark, so that parse finds it.
func (s *meterSystem) measure(c frameworkCase) {
	isActivation := c.load.Work == activationWork
	if isActivation {
		defer s.stop() // each round needs a node without these actors
	}
	if s.nodes == nil {
		s.start(c)
		warmUp := meterLoad{Work: c.load.Work, Callers: c.load.Callers, Length: frameworkRound / 3}
		if isActivation {
			warmUp.Work = requestWork
		}
		s.run(warmUp)
	}

	r := s.run(c.load)
	n := float64(r.Calls)
	fmt.Printf("BenchmarkFrameworks/%s/%s 1 %.0f calls/s %.4f cpu-µs %.1f allocs/op %.0f B/actor\n", c.name, s.column,
		n/r.Took.Seconds(), float64(r.CPU)/1e3/n, float64(r.Allocations)/n, float64(r.Memory)/n)
}

// run gives a load to the node with the callers. The result includes the costs of its server.
func (s *meterSystem) run(load meterLoad) meterResult {
	if len(s.nodes) == 1 {
		return s.post(s.nodes[0], load)
	}

	before := s.post(s.nodes[0], meterLoad{Work: noWork})
	r := s.post(s.nodes[1], load)
	after := s.post(s.nodes[0], meterLoad{Work: noWork})
	r.CPU += after.CPU - before.CPU
	r.Allocations += after.Allocations - before.Allocations
	return r
}

func (s *meterSystem) post(node string, load meterLoad) (r meterResult) {
	body, err := json.Marshal(load)
	if err == nil {
		err = postJSON(s.client, "http://"+node, "", string(body), &r)
	}
	if err != nil {
		s.b.Fatal(s.column, ": ", err)
	}
	return r
}

// frameworkTables returns the tables of the cases of BenchmarkFrameworks that have run.
func frameworkTables(f figures) string {
	rates := frameworkHead("per second ↑")
	costs := frameworkHead("CPU time, µs ↓")
	microseconds := func(v float64) string { return fmt.Sprintf("%.2f", v) }
	for _, c := range frameworkCases() {
		prefix := "Frameworks/" + c.name + "/"
		if len(f[[2]string{prefix + "cajun", "calls/s"}]) == 0 {
			continue
		}

		rates = append(rates, frameworkRow(f, c.title, prefix, "calls/s", thousands))
		costs = append(costs, frameworkRow(f, c.title, prefix, "cpu-µs", microseconds))
		if c.load.Work == activationWork {
			costs = append(costs, frameworkRow(f, "memory of an idle actor, bytes", prefix, "B/actor", thousands))
		}
	}

	if len(rates) == 2 {
		return ""
	}
	return align(rates) + "\n" + align(costs)
}

func frameworkHead(title string) [][]string {
	titles := []string{title}
	for _, f := range frameworks() {
		titles = append(titles, f.title)
	}
	titles = append(titles, "× Proto.Actor", "spread")
	return [][]string{titles, append([]string{"---"}, slices.Repeat([]string{"---:"}, len(titles)-1)...)}
}

// frameworkRow returns the medians of a case, and the ratio of Cajun to the better mailbox of Proto.Actor.
func frameworkRow(f figures, title, prefix, unit string, format func(float64) string) []string {
	medianOf := func(column string) float64 { return median(f[[2]string{prefix + column, unit}]) }
	cells := []string{title}
	for _, column := range frameworks() {
		cells = append(cells, format(medianOf(column.name)))
	}

	better := "protoactor"
	isMoreBetter := unit == "calls/s"
	hasLockFreeMore := medianOf("protoactor-lock-free") > medianOf("protoactor")
	if hasLockFreeMore == isMoreBetter {
		better = "protoactor-lock-free"
	}
	ratios := f.ratios(prefix+"cajun", prefix+better, unit)
	return append(cells, fmt.Sprintf("%.2f", median(ratios)), spreadOf(ratios))
}
