package gateway_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	vaultv1 "github.com/cajun-go/cajun/gateway/internal/gen/vault/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/vault/v1/vaultv1cajun"
	queryv1 "github.com/cajun-go/cajun/gen/cajun/query/v1"
)

func TestQueries(t *testing.T) {
	const service, kind = "/cajun.query.v1.QueryService/", `"kind":"vault.v1.Vault"`
	o := openVaults(t)
	for key, values := range map[string]string{"a": `{"owner":"Meier","floor":2,"pin":"secret"}`, "b": `{"owner":"Meier","floor":-1}`,
		"c": `{"owner":"Lee","any":{"@type":"type.googleapis.com/vault.v1.Values","pin":"secret","floor":7}}`} {
		o.curl(o.here, "/actors/"+key+"/vault.v1.Vault/Put", values).want(t, 200, "")
	}
	o.curl(o.here, service+"CountActors", "{"+kind+"}").want(t, 404, "unimplemented")
	base := o.base(o.Add(cajun.WithState(nil), gateway.With("127.0.0.1:0", gateway.WithQueries(vaultv1cajun.VaultKind, vaultv1cajun.GuardKind),
		gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
			if r.Method != gateway.ReadState || r.Kind != vaultv1cajun.VaultKind || r.Header.Get("Role") == "guest" {
				return "", errors.New("no")
			}
			return "", nil
		}))))
	for query, want := range map[string]string{
		``: "abc", `,"index":"owner","prefix":"Mei"`: "ab", `,"index":"owner, floor","equal":["Meier"],"from":"-5","before":"3"`: "ba",
		`,"after":"a","descending":true`: "cb", `,"index":"owner","is":""`: "",
	} {
		a := o.curl(base, service+"ListStates", "{"+kind+query+"}")
		var reply struct{ Actors []struct{ Key string } }
		got := ""
		err := json.Unmarshal([]byte(a.body), &reply)
		for _, actor := range reply.Actors {
			got += actor.Key
		}
		count := o.curl(base, service+"CountActors", "{"+kind+query+"}").field("count")
		if err != nil || a.StatusCode != 200 || got != want || cmp.Or(count, "0") != fmt.Sprint(len(want)) || strings.Contains(string(a.body), "secret") {
			t.Errorf("%s: want %s, got the count %s and %s", query, want, count, a.body)
		}
	}
	for query, mention := range map[string]string{`"index":"pin","is":"secret"`: "no index", `"index":"floor"`: "no index", `"index":"owner,floor"`: "send 1",
		`"is":"a","from":"a"`: "send only one", `"pageToken":"x"`: "page token", `"index":"owner,floor","equal":[""],"is":"x"`: "no value"} {
		o.curl(base, service+"ListStates", "{"+kind+","+query+"}").want(t, 400, "invalid_argument", mention)
	}
	o.curl(base, service+"ListStates", "{"+kind+"}", "Role", "guest").want(t, 403, "permission_denied")
	o.curl(base, service+"ListStates", `{"kind":"vault.v1.Guard"}`).want(t, 501, "unimplemented", "does not exist")
	o.curl(base, service+"ListStates", `{"kind":"desk.v1.Desk"}`).want(t, 501, "unimplemented", "no queries")

	spec := connect.Spec{Procedure: service + "StreamStates", StreamType: connect.StreamTypeServer}
	stream, err := clientFor(t, base, connecthttp.WithGRPC()).CallServerStream(testContext(t), spec, &queryv1.Query{Kind: vaultv1cajun.VaultKind, Limit: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer stream.Close()
	actor := new(queryv1.Actor)
	state := new(vaultv1.Values)
	if err := errors.Join(stream.Receive(actor), actor.GetState().UnmarshalTo(state)); err != nil || state.GetFloor() != 2 || state.GetPin() != "" {
		t.Errorf("the stream has %v, %v", state, err)
	}
}
