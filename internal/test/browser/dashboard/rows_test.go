//go:build slow && unix

package dashboard

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/extend"
	clubv1 "github.com/cajun-go/cajun/internal/test/support/gen/club/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/rowadmin"
)

// talk fills a room with 1,200 messages.
func talk(t *testing.T, c *rowadmin.Club, node *cajun.Node) {
	c.Fill(t, node, "releases", 1190)
	c.Run(t, node, "releases", func(ctx context.Context, r *rowadmin.Room) (err error) {
		r.State.Topic = "Release 4.2"
		r.State.PinnedMessage = 1193
		at := time.Date(2026, 3, 2, 9, 14, 7, 0, time.UTC)
		for i, m := range []*clubv1.Message{
			{Author: "mei", Text: "Good morning! Is the release still planned for today?"},
			{Author: "tom", Text: "Yes, after lunch."},
			{Author: "ada", Text: "The plan:\n1. We update the two nodes in Frankfurt, and watch the error rate for ten minutes.\n2. The others follow.",
				Reactions: map[string]int32{"thanks": 4, "eyes": 1}, Attachment: &clubv1.Attachment{Name: "plan.pdf", Bytes: 48213, Token: "secret"}},
			{Author: "ravi", Text: "Who tells the support team?", Address: "secret"},
			{Author: "mei", Text: "I do.", Reactions: map[string]int32{"thanks": 2}},
			{Author: "tom", Text: "The backup of last night is restored and checked."},
			{Author: "ada", Text: "Frankfurt runs 4.2 now.", Reactions: map[string]int32{"party": 6}},
			{Author: "ravi", Text: "The latency looks good.", Attachment: &clubv1.Attachment{Name: "latency.png", Bytes: 91877}},
			{Author: "tom", Text: "No errors for ten minutes."},
			{Author: "ada", Text: "Then I update the others."},
		} {
			m.Sent = timestamppb.New(at.Add(time.Duration(i*i*97) * time.Second))
			err = errors.Join(err, r.Messages.Append(ctx, m))
		}
		return errors.Join(err, r.Invitations.Put(ctx, &clubv1.Invitation{Team: "support", Mail: "secret", Role: clubv1.Role_ROLE_MEMBER},
			&clubv1.Invitation{Team: "platform", Mail: "secret", Role: clubv1.Role_ROLE_ADMIN}))
	})
}

// testRows pages through the collections of a real node.
func testRows(t *testing.T, b *browser) {
	c := new(rowadmin.Club)
	node := cajuntest.Start(t, 1, c.Host()).Node(0)
	talk(t, c, node)
	mux := http.NewServeMux()
	api := connect.NewServer()
	adminv1connect.RegisterAdminServiceHandler(api, approval.Admin{AdminServiceHandler: extend.Engine(node).Admin(), Node: node})
	adminv1connect.RegisterCollectionServiceHandler(api, extend.Engine(node).Collections())
	connecthttp.Mount(mux, api)
	mux.Handle("/", pageFiles(t))
	site := httptest.NewServer(mux)
	t.Cleanup(site.Close)
	t.Cleanup(site.CloseClientConnections)
	address := site.URL + "/#/actors/club.v1.Room/releases"

	p := b.open(t, view{1280, 1028, "light", 1}, address)
	begins := func(number int) {
		t.Helper()
		p.Until(fmt.Sprintf(`document.querySelector("table[aria-label=messages] td").innerText === "%d"`, number))
	}
	begins(1200)
	p.sees("ROLE_ADMIN", "hidden by debug_redact")
	p.Eval(`document.querySelectorAll("table[aria-label=messages] td button")[7].click()`)
	p.sees(`"bytes": 48213`)
	p.Until(`!document.body.innerHTML.includes("secret")`)
	p.audit("wcag2a", "wcag2aa", "best-practice")
	p.Eval(`scrollTo(0, document.getElementById("rows-messages").getBoundingClientRect().top - 74)`)
	p.photograph("rows")
	p.press("Next")
	begins(1190)
	p.press("Previous")
	begins(1200)
	p.Eval(`document.querySelector("input[aria-label='From number']").focus()`)
	p.Type("500")
	p.Key('\r')
	begins(500)
	p.press("Previous")
	begins(510)
	p.press("number")
	begins(1)

	c.Run(t, node, "releases", func(ctx context.Context, r *rowadmin.Room) error {
		return r.Messages.Put(ctx, &clubv1.Message{Number: 11, Text: hostile}, &clubv1.Message{Number: 1100, Text: "=1+1"})
	})
	p.press("Next")
	p.sees(hostile)
	p.Eval(`URL.createObjectURL = blob => (blob.text().then(text => window.csv = text), "#"); HTMLAnchorElement.prototype.click = () => {}`)
	p.press("Download CSV")
	p.Until(`csv.startsWith("number,") && csv.includes(",'=1+1,") && csv.includes("\n1200,")`)

	p = b.open(t, view{390, 1400, "dark", 1}, address)
	p.sees("Frankfurt runs")
	p.Until(`document.documentElement.scrollWidth <= innerWidth`)
	p.Eval(`document.getElementById("rows-messages").scrollIntoView({block: "center"})`)
	p.photograph("rows-phone")
}
