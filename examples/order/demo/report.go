package demo

import (
	"errors"
	"io"

	"github.com/cajun-go/cajun/examples/internal/audit"
	"github.com/cajun-go/cajun/examples/internal/harness"
)

// Report contains the results of the example.
type Report struct {
	Killed int `json:"killed"`
	// Unexpected counts nodes that ended without a kill, and Crashed those of them that ended because of a panic or a signal.
	Unexpected int `json:"ended_unasked"`
	Crashed    int `json:"crashed"`
	Orders     struct {
		All      int `json:"all"`
		Declined int `json:"declined"`
		Refunded int `json:"refunded"`
		// These count the orders that were not declined.
		Version1 int `json:"version_1"`
		Version2 int `json:"version_2"`
	} `json:"orders"`
	// Requests counts the requests to the services of other companies.
	Requests struct {
		All int `json:"all"`
		// Refused requests failed without an effect. The others failed after it.
		Refused int `json:"refused"`
		Lied    int `json:"failed_after_effect"`
	} `json:"requests"`
	Payments int `json:"payments"`
	Mails    struct {
		Different int `json:"different"`
		// Again counts the copies of mails that were sent before, although the shop could not know that.
		Again int `json:"again"`
	} `json:"mails"`
	Webhooks WebhookCounts `json:"webhooks"`
	Reports  int           `json:"nightly_reports"`
	Elapsed  int64         `json:"elapsed_ms"`
	audit.Findings
}

func newReport(m *Market, e *evidence, found []string, nodes harness.Group) *Report {
	r := &Report{Killed: len(e.kills), Payments: len(e.payments), Webhooks: countWebhooks(e.webhooks)}
	r.Unexpected, r.Crashed = nodes.Exits()
	for _, c := range e.customers {
		r.Orders.All++
		switch {
		case c.isPoor():
			r.Orders.Declined++
		case c.refund:
			r.Orders.Refunded++
		}
		switch {
		case e.isShipped(c):
			r.Orders.Version2++
		case !c.isPoor():
			r.Orders.Version1++
		}
	}
	m.foreign.mu.Lock()
	r.Requests.All = m.foreign.requests
	r.Requests.Refused = m.foreign.refused
	r.Requests.Lied = m.foreign.lied
	m.foreign.mu.Unlock()
	latest := latestMails(e.mails)
	r.Mails.Different, r.Mails.Again = len(latest), len(e.mails)-len(latest)
	for _, m := range latest {
		if m.to == owner {
			r.Reports++
		}
	}
	r.AddViolations(found...)
	if r.Crashed > 0 {
		r.AddViolations("nodes have crashed; their output is above")
	}
	return r
}

// SetVerdict sets the verdict. It returns nil if there were no errors.
func (r *Report) SetVerdict() error {
	hasBothVersions := r.Orders.Version1 > 0 && r.Orders.Version2 > 0
	if r.Killed == 0 || !hasBothVersions || r.Requests.Lied == 0 || r.Orders.Refunded == 0 || r.Reports == 0 || !r.Webhooks.provesAll() {
		return r.Judge(errors.New("too little has happened to prove anything: use a longer -duration"))
	}
	return r.Judge(nil)
}

func (r *Report) print(w io.Writer, asJSON bool) error {
	if asJSON {
		return audit.PrintJSON(w, r)
	}
	row := audit.Rowf
	return r.Print(w, r.SetVerdict(),
		row("Killed with SIGKILL", "%d nodes", r.Killed),
		row("Ended without a kill", "%d nodes, %d of them by a crash", r.Unexpected, r.Crashed),
		row("Orders", "%d: %d declined, %d refunded", r.Orders.All, r.Orders.Declined, r.Orders.Refunded),
		row("Paid orders", "%d with version 1, %d with version 2", r.Orders.Version1, r.Orders.Version2),
		row("Requests to other companies", "%d: %d failed, %d more failed after their effect", r.Requests.All, r.Requests.Refused,
			r.Requests.Lied),
		row("Payments", "%d", r.Payments),
		row("Mails", "%d, and %d copies that the mail service could not recognize", r.Mails.Different, r.Mails.Again),
		row("Webhooks", "%d, and %d repeats of the latest one", r.Webhooks.Accepted, r.Webhooks.Repeats),
		row("Refused webhooks", "%d while the endpoint was away, %d with Retry-After", r.Webhooks.Away, r.Webhooks.TooMany),
		row("Most webhooks in a second", "%d requests, of %d that are allowed", r.Webhooks.Peak, webhookRate),
		row("Nightly reports", "%d", r.Reports),
		row("Time", "%.1f s", float64(r.Elapsed)/1000),
	)
}
