package demo

import (
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/cajun-go/cajun/examples/internal/audit"
)

// Report contains the results of the example.
type Report struct {
	Seed     uint64 `json:"seed"`
	Nodes    int    `json:"nodes"`
	Clients  int    `json:"clients"`
	Accounts int    `json:"accounts"`
	Killed   struct {
		Nodes   int64 `json:"nodes"`
		Clients int64 `json:"client_processes"`
		Etcd    int64 `json:"etcd"`
	} `json:"killed"`
	// Unexpected counts processes that ended without a kill.
	Unexpected int `json:"ended_unasked"`
	// Crashed counts processes that ended because of a panic or an unexpected signal.
	Crashed int `json:"crashed"`
	// Orders counts the orders of the clients. The money was moved by a handler or by the function
	// of Atomically.
	Orders struct {
		Asked      int `json:"asked"`
		Answered   int `json:"acknowledged"`
		Unanswered int `json:"unanswered"`
		Transfers  int `json:"done_by_handler"`
		Atomically int `json:"done_atomically"`
		Refused    int `json:"refused"`
	} `json:"orders"`
	Entries       int `json:"entries"`
	Notifications int `json:"notifications"`
	Ticks         struct {
		All int `json:"all"`
		// Least and Most are the lowest and the highest number of ticks of one timer. Possible is
		// the maximum number of due times per timer.
		Least    int `json:"least"`
		Most     int `json:"most"`
		Possible int `json:"possible"`
	} `json:"ticks"`
	Cents struct {
		Opened   int64 `json:"opened_with"`
		Found    int64 `json:"found"`
		Interest int64 `json:"interest_paid"`
	} `json:"cents"`
	// Nightly counts the reports that have found all money during the kills.
	Nightly nightly `json:"nightly_reports"`
	// Silence is the longest time without an answer to any client. Slowest is the longest time
	// until the answer to one order.
	Silence int64 `json:"longest_silence_ms"`
	Slowest int64 `json:"slowest_answer_ms"`
	// AuditTime is the time until the audit found no more errors.
	AuditTime int64 `json:"settled_ms"`
	Elapsed   int64 `json:"elapsed_ms"`
	audit.Findings
}

func newReport(s settings) Report {
	return Report{Seed: s.seed, Nodes: s.Nodes, Clients: s.clients, Accounts: s.accounts}
}

// countExits counts the processes that have ended.
func (r *Report) countExits(c *processes) {
	r.Killed.Nodes, r.Killed.Clients, r.Killed.Etcd = c.killed.nodes.Load(), c.killed.clients.Load(), c.killed.etcd.Load()
	r.Unexpected, r.Crashed = c.exits()
	if r.Crashed > 0 {
		r.AddViolations(fmt.Sprintf("%d processes have crashed; their output is above", r.Crashed))
	}
}

// describe sets the numbers from the evidence. The entries must be sorted by the time of their
// answers.
func (r *Report) describe(e *evidence) {
	r.Orders.Asked = len(e.entries)
	var lastAnswer time.Time
	for _, n := range e.entries {
		if n.answer == "" {
			r.Orders.Unanswered++
			continue
		}
		r.Orders.Answered++
		switch {
		case n.answer == AnswerRefused:
			r.Orders.Refused++
		case e.plan.order(n.number).Atomically:
			r.Orders.Atomically++
		default:
			r.Orders.Transfers++
		}
		r.Slowest = max(r.Slowest, n.answered.Sub(n.begun).Milliseconds())
		if !lastAnswer.IsZero() {
			r.Silence = max(r.Silence, n.answered.Sub(lastAnswer).Milliseconds())
		}
		lastAnswer = n.answered
	}
	for _, booked := range e.booked {
		r.Entries += len(booked)
	}
	for _, inbox := range e.inboxes {
		r.Notifications += len(inbox)
	}
	r.Cents.Opened, r.Cents.Found = e.opened(), e.found()
	r.Ticks.Possible = e.maxTicks
	for i, key := range e.plan.customers() {
		a := e.accounts[key]
		r.Cents.Interest += a.GetInterestReceived()
		ticks := len(a.GetTicks())
		r.Ticks.All += ticks
		r.Ticks.Most = max(r.Ticks.Most, ticks)
		if i == 0 || ticks < r.Ticks.Least {
			r.Ticks.Least = ticks
		}
	}
}

// SetVerdict sets the verdict. It returns nil if there were no errors.
func (r *Report) SetVerdict() error {
	switch {
	case r.Orders.Unanswered > 0:
		return r.Judge(fmt.Errorf("%d orders have no answer", r.Orders.Unanswered))
	case r.Orders.Transfers == 0 || r.Orders.Atomically == 0 || r.Ticks.All == 0:
		return r.Judge(errors.New("handlers or Atomically moved no money, or no timer fired: use a longer -duration"))
	}
	return r.Judge(nil)
}

func (r *Report) print(w io.Writer, asJSON bool) error {
	if asJSON {
		return audit.PrintJSON(w, r)
	}
	row := audit.Rowf
	return r.Print(w, r.SetVerdict(),
		row("Killed with SIGKILL", "%d nodes, %d client processes, %d etcd", r.Killed.Nodes, r.Killed.Clients, r.Killed.Etcd),
		row("Ended without a kill", "%d, %d of them by a crash", r.Unexpected, r.Crashed),
		row("Orders", "%d made, %d answered", r.Orders.Asked, r.Orders.Answered),
		row("  money moved", "%d by a handler, %d by Atomically", r.Orders.Transfers, r.Orders.Atomically),
		row("  refused", "%d", r.Orders.Refused),
		row("Entries", "%d; compared with the balances %d times during the kills", r.Entries, r.Nightly.Entries),
		row("Notifications", "%d", r.Notifications),
		row("Ticks", "%d of %d timers: %d to %d each, for at most %d due times",
			r.Ticks.All, r.Accounts, r.Ticks.Least, r.Ticks.Most, r.Ticks.Possible),
		row("Interest", "%v", money(r.Cents.Interest)),
		row("Money", "%v at the beginning, %v at the end", money(r.Cents.Opened), money(r.Cents.Found)),
		row("  right during the kills", "%d reports in Go, %d in SQL", r.Nightly.Go, r.Nightly.SQL),
		row("Longest time without any answer", "%d ms", r.Silence),
		row("Slowest answer", "%d ms", r.Slowest),
		row("Time", "%.1f s, with -seed %d", float64(r.Elapsed)/1000, r.Seed),
	)
}
