//go:build slow

package console_test

import (
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun/console"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/testserver"
)

// post sends a request in JSON as the user Ädä.
func (s *site) post(t *testing.T, method, body string) {
	t.Helper()
	s.get(t, "/cajun.admin.v1.AdminService/"+method, func(r *http.Request) {
		r.Method, r.Body = http.MethodPost, io.NopCloser(strings.NewReader(body))
		r.Header.Set("Content-Type", "application/json")
		r.Header.Set("Cajun-User", "%C3%84d%C3%A4")
	})
}

// operatorEvents returns the events about operators that a console shows.
func operatorEvents(t *testing.T, url string) (texts []string) {
	t.Helper()
	api := adminv1connect.NewAdminServiceClient(connect.NewClient(connecthttp.NewTransport(http.DefaultClient, url)))
	stream, err := api.WatchEvents(t.Context(), &adminv1.WatchEventsRequest{History: 1000, HistoryOnly: true})
	if err != nil {
		t.Fatal(err)
	}
	defer stream.Close()
	for {
		reply, err := stream.Receive()
		if errors.Is(err, io.EOF) {
			return texts
		} else if err != nil {
			t.Fatal(err)
		}
		if e := reply.GetEvent(); e.GetType() == adminv1.EventType_EVENT_TYPE_OPERATOR && !strings.HasSuffix(e.GetText(), "an error") {
			texts = append(texts, strings.Join([]string{e.GetKind(), e.GetKey(), e.GetText(), e.GetDetail()}, "|"))
		}
	}
}

func olga(*http.Request) (console.Operator, error) {
	return console.Operator{Name: "Olga", Data: true, Changes: true}, nil
}

// TestEveryChangeHasAnEvent calls all methods of the API, also future ones.
func TestEveryChangeHasAnEvent(t *testing.T) {
	s := open(t, console.WithAuthorize(olga))
	methods := adminv1.File_cajun_admin_v1_admin_proto.Services().Get(0).Methods()
	want := 0
	for i := range methods.Len() {
		m := methods.Get(i)
		if m.Options().(*descriptorpb.MethodOptions).GetIdempotencyLevel() != descriptorpb.MethodOptions_NO_SIDE_EFFECTS {
			want++
		}
		s.post(t, string(m.Name()), "{}")
		if m.Name() == "CallActor" { // that was a preview
			s.post(t, "CallActor", `{"anyEffect": true}`)
		}
		if got := operatorEvents(t, s.url); len(got) != want || (want > 0 && !strings.Contains(got[want-1], "Olga (user Ädä) asks to")) {
			t.Fatalf("after %s, the events are %q", m.Name(), got)
		}
	}
}

// TestReadIsNoChange calls a method without side effects as "cajun call" does, with and without --yes, and with a mistake.
func TestReadIsNoChange(t *testing.T) {
	s := openWatched(t)
	s.put(new(labv1.State))
	const call = `{"kind": "lab.v1.Account", "key": "secret-key", "method": `
	for _, rest := range []string{`"Get"}`, `"Get", "anyEffect": true}`, `"Get", "requestJson": "?"}`} {
		s.post(t, "CallActor", call+rest)
	}
	log := s.log.String()
	if strings.Count(log, "an operator reads an actor") != 3 || strings.Contains(log, "change") || strings.Contains(log, "secret-key") {
		t.Errorf("the log is\n%s", log)
	}
	s.post(t, "CallActor", call+`"Put", "anyEffect": true}`)
	if got := operatorEvents(t, s.url); len(got) != 1 || !strings.Contains(got[0], "method Put") {
		t.Errorf("the events are %q; want only that of the change", got)
	}
}

// TestEventOutlastsItsNode also checks that an event has no request of a call, which may contain secrets.
func TestEventOutlastsItsNode(t *testing.T) {
	s := open(t, console.WithAuthorize(olga))
	other := testserver.FreeAddress(t)
	s.Add(console.With(other))
	s.post(t, "ChangeTimer", `{"kind": "K", "key": "a", "name": "interest", "change": "TIMER_CHANGE_RUN"}`)
	s.post(t, "CallActor", `{"kind": "K", "key": "a", "method": "Pay", "requestJson": "secret", "effectId": "e"}`)
	s.post(t, "DiscardDeadLetters", `{"selection": {"kind": "K"}}`)
	if err := s.Node(0).Drain(t.Context()); err != nil {
		t.Fatal(err)
	}
	const asks = "|Olga (user Ädä) asks to "
	want := []string{"K|a" + asks + "change timer (run)|interest", "K|a" + asks + "call actor (method Pay)|", "|" + asks + "discard dead letters (kind K)|"}
	if got := operatorEvents(t, "http://"+other); !slices.Equal(got, want) {
		t.Errorf("the events are %q", got)
	}
}
