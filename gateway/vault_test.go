package gateway_test

import (
	"context"
	"math"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2/connecthttp"
	"connectrpc.com/grpcreflect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/fieldmaskpb"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/timestamppb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
	vaultv1 "github.com/cajun-go/cajun/gateway/internal/gen/vault/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/vault/v1/vaultv1cajun"
)

// vault implements the actor Vault.
type vault struct{ state *vaultv1.Values }

func (v *vault) Put(_ context.Context, r *vaultv1.Values) (*vaultv1.Values, error) {
	proto.Reset(v.state)
	proto.Merge(v.state, r)
	return r, nil
}

func (v *vault) Get(context.Context, *vaultv1.GetRequest) (*vaultv1.Values, error) {
	return v.state, nil
}

func (v *vault) Empty(context.Context, *vaultv1.GetRequest) (*vaultv1.Values, error) {
	proto.Reset(v.state)
	return v.state, nil
}

// guard implements the internal actor Guard.
type guard struct{}

func (guard) Watch(context.Context, *vaultv1.GetRequest) (*vaultv1.Values, error) {
	return &vaultv1.Values{}, nil
}

// openVaults starts two nodes with gateways. The first one hosts vaults and guards.
func openVaults(t *testing.T) *office {
	t.Helper()
	o := &office{t: t, Cluster: cajuntest.Start(t, 0)}
	here := o.Add(gateway.With("127.0.0.1:0"),
		vaultv1cajun.HostVault(func(_ *cajun.Self, s *vaultv1.Values) (*vault, error) { return &vault{s}, nil }),
		vaultv1cajun.HostGuard(func(*cajun.Self) (*guard, error) { return &guard{}, nil }))
	elsewhere := o.Add(gateway.With("127.0.0.1:0"))
	o.here, o.elsewhere = o.base(here), o.base(elsewhere)
	return o
}

// TestInternal checks that clients cannot distinguish internal methods and kinds from unknown ones.
// Nodes of the cluster can call them.
func TestInternal(t *testing.T) {
	o := openVaults(t)
	if _, err := vaultv1cajun.NewVaultPid(o.Client(), "a").Empty(testContext(t), &vaultv1.GetRequest{}); err != nil {
		t.Error(err)
	}
	if _, err := vaultv1cajun.NewGuardPid(o.Client(), "a").Watch(testContext(t), &vaultv1.GetRequest{}); err != nil {
		t.Error(err)
	}
	deny := func(t *testing.T, base string) {
		t.Helper()
		for path, like := range map[string]string{
			"/actors/a/vault.v1.Vault/Empty": "/actors/a/vault.v1.Vault/Nothing",
			"/actors/a/vault.v1.Guard/Watch": "/actors/a/vault.v1.Nobody/Watch",
			"/actors/a/vault.v0.Guard/Watch": "/actors/a/vault.v0.Nobody/Watch",
		} {
			got := o.curl(base, path, `{}`)
			want := o.curl(base, like, `{}`)
			text := strings.NewReplacer("Nothing", "Empty", "Nobody", "Guard").Replace(string(want.body))
			if got.StatusCode != want.StatusCode || string(got.body) != text {
				t.Errorf("%s: got %s %s, want %s %s", path, got.Status, got.body, want.Status, text)
			}
		}
		o.curl(base, "/grpc.health.v1.Health/Check", `{"service":"vault.v1.Guard"}`).want(t, 404, "not_found")
	}
	o.eachGateway(t, func(t *testing.T, base string) {
		deny(t, base)
		stream := grpcreflect.NewClient(clientFor(t, base, connecthttp.WithGRPC())).NewStream(testContext(t))
		defer stream.Close()
		names, err := stream.ListServices()
		if err != nil || len(names) != 2 || names[1] != vaultv1cajun.VaultKind {
			t.Errorf("got %v, %v", names, err)
		}
		files, err := stream.FileContainingSymbol(vaultv1cajun.VaultKind)
		if err != nil || len(files) == 0 || len(files[0].GetService()) != 1 || len(files[0].GetService()[0].GetMethod()) != 2 {
			t.Errorf("got %v, %v", files, err)
		}
		for _, name := range []protoreflect.FullName{"vault.v1.Guard", "vault.v1.Guard.Watch", "vault.v1.Vault.Empty"} {
			if _, err := stream.FileContainingSymbol(name); err == nil {
				t.Errorf("reflection describes %s", name)
			}
		}
	})
	o.Node(0).Close()
	for ctx := testContext(t); o.curl(o.elsewhere, "/actors/a/vault.v1.Vault/Get", `{}`).StatusCode != 503; {
		if ctx.Err() != nil {
			t.Fatal("a service without hosts is served")
		}
	}
	if a := o.curl(o.elsewhere, "/actors/a/vault.v1.Guard/Watch", `{}`); a.StatusCode != 404 {
		t.Errorf("without hosts: %s %s", a.Status, a.body)
	}
}

// TestJSONIsEqualAtAllGateways checks that both gateways write the same JSON for all values, and can
// read it.
func TestJSONIsEqualAtAllGateways(t *testing.T) {
	o := openVaults(t)
	wrap := func(m proto.Message) *anypb.Any {
		a, err := anypb.New(m)
		if err != nil {
			t.Fatal(err)
		}
		return a
	}
	value, err := structpb.NewStruct(map[string]any{"a": []any{nil, true, 1.5, "x"}})
	if err != nil {
		t.Fatal(err)
	}
	unknown := &anypb.Any{TypeUrl: "type.googleapis.com/no.such.Type", Value: []byte("\x0a\x01x")}
	for name, v := range map[string]*vaultv1.Values{
		"nothing":    {},
		"wrappers":   {Bool: wrapperspb.Bool(false), Int64: wrapperspb.Int64(1 << 60), Double: wrapperspb.Double(math.Inf(1)), String_: wrapperspb.String(""), Bytes: wrapperspb.Bytes([]byte{1})},
		"structs":    {Struct: value, Value: structpb.NewNullValue(), List: &structpb.ListValue{Values: []*structpb.Value{structpb.NewStructValue(value)}}},
		"times":      {Timestamp: &timestamppb.Timestamp{Seconds: 1, Nanos: 5}, Duration: durationpb.New(-1500 * time.Millisecond)},
		"mask":       {Mask: &fieldmaskpb.FieldMask{Paths: []string{"int64", "list_of_any.type_url"}}, Empty: &vaultv1.GetRequest{}},
		"own":        {Any: wrap(&vaultv1.Values{Int64: wrapperspb.Int64(7)})},
		"well-known": {ListOfAny: []*anypb.Any{wrap(value), wrap(durationpb.New(1)), wrap(&emptypb.Empty{}), wrap(wrapperspb.String("x")), wrap(&fieldmaskpb.FieldMask{}), wrap(timestamppb.New(time.Unix(5, 0))), {}}},
		"elsewhere":  {Any: wrap(&deskv1.AddRequest{Desk: "a", Notes: map[string]string{"k": "v"}}), ListOfAny: []*anypb.Any{wrap(wrap(&deskv1.AddRequest{Desk: "b"}))}},
		"unknown":    {Any: unknown, ListOfAny: []*anypb.Any{wrap(&vaultv1.Values{Any: unknown})}},
	} {
		pid := vaultv1cajun.NewVaultPid(o.Client(), name)
		if _, err := pid.Put(testContext(t), v); err != nil {
			t.Fatal(err)
		}
		here := o.curl(o.here, "/actors/"+name+"/vault.v1.Vault/Get", `{}`)
		elsewhere := o.curl(o.elsewhere, "/actors/"+name+"/vault.v1.Vault/Get", `{}`)
		if here.StatusCode != 200 || here.Status != elsewhere.Status || string(here.body) != string(elsewhere.body) {
			t.Errorf("%s: %s %s\nand %s %s", name, here.Status, here.body, elsewhere.Status, elsewhere.body)
		}
		for _, base := range []string{o.here, o.elsewhere} {
			a := o.curl(base, "/actors/"+name+"/vault.v1.Vault/Put", string(here.body))
			if name == "unknown" {
				a.want(t, 400, "invalid_argument", "no.such.Type", "no node")
				continue
			}
			if got, err := pid.Get(testContext(t), &vaultv1.GetRequest{}); a.StatusCode != 200 || err != nil || !proto.Equal(got, v) {
				t.Errorf("%s: %s %s led to %v, %v", name, a.Status, a.body, got, err)
			}
		}
		if name == "unknown" && !strings.Contains(string(here.body), `"CgF4"`) {
			t.Errorf("the encoded message is missing: %s", here.body)
		}
	}
}

// TestRetryAtAnotherGateway checks that the same JSON counts as the same request at all gateways,
// also with an Any.
func TestRetryAtAnotherGateway(t *testing.T) {
	o := openVaults(t)
	for i, base := range []string{o.here, o.elsewhere, o.here} {
		a := o.curl(base, "/actors/a/vault.v1.Vault/Put", `{"any":{"@type":"type.googleapis.com/vault.v1.Choice","last":"1","text":"a"}}`, "Idempotency-Key", "k")
		if a.StatusCode != 200 || a.Header.Get("Idempotency-Replayed") == "true" != (i > 0) {
			t.Errorf("%d: %s %s %v", i, a.Status, a.body, a.Header)
		}
	}
}

// TestRepliesWithoutJSONForm checks the error for replies that JSON cannot represent. The call was
// executed.
func TestRepliesWithoutJSONForm(t *testing.T) {
	o := openVaults(t)
	for name, v := range map[string]*vaultv1.Values{
		"time":  {Timestamp: &timestamppb.Timestamp{Seconds: 1 << 60}},
		"value": {Value: &structpb.Value{}},
		"any":   {Any: &anypb.Any{TypeUrl: "type.googleapis.com/vault.v1.Values", Value: []byte{0xff}}},
	} {
		if _, err := vaultv1cajun.NewVaultPid(o.Client(), name).Put(testContext(t), v); err != nil {
			t.Fatal(err)
		}
		var texts []string
		for _, base := range []string{o.here, o.elsewhere} {
			a := o.curl(base, "/actors/"+name+"/vault.v1.Vault/Get", `{}`)
			a.want(t, 500, "internal", "was executed", "binary")
			if a.outcome() != "OUTCOME_MAYBE_EXECUTED" {
				t.Errorf("%s: the outcome is %s", name, a.outcome())
			}
			texts = append(texts, a.Message)
		}
		if texts[0] != texts[1] {
			t.Errorf("%s: %q", name, texts)
		}
	}
}
