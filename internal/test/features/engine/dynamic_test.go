package engine_test

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// optionsText describes a method as its callers know it.
func optionsText(m *schema.Method) string {
	s := m.Spec()
	return fmt.Sprintf("%s %v delivery %v one-way %v %+v, request %s and reply %v", s.Kind.Name, s.Aliases, s.Kind.Delivery, s.OneWay,
		s.Options, s.Request().Descriptor().FullName(), !s.OneWay && s.Reply() != nil)
}

// doors runs a test with calls by descriptor twice: through a node that hosts the kinds, and through a client.
func (w *probes) doors(t *testing.T, f func(t *testing.T, from *cajun.Node)) {
	t.Run("hosted here", func(t *testing.T) { f(t, w.Node(0)) })
	t.Run("hosted elsewhere", func(t *testing.T) { f(t, w.Client()) })
}

func dynamic(t *testing.T, from *cajun.Node, kind, method string) *schema.Method {
	t.Helper()
	k, err := extend.Engine(from).Kind(testContext(t), kind)
	if err != nil {
		t.Fatal(err)
	}
	m, ok := k.Method(method)
	if !ok {
		t.Fatalf("%s has no method %s", kind, method)
	}
	return m
}

// request converts a generated message into a request for m, in binary or decoded form.
func request(t *testing.T, m *schema.Method, binary bool, of proto.Message) proto.Message {
	t.Helper()
	b, err := proto.Marshal(of)
	if err != nil {
		t.Fatal(err)
	}
	req := m.NewRequest(binary)
	if err := proto.Unmarshal(b, req); err != nil {
		t.Fatal(err)
	}
	return req
}

// read converts a reply into a generated message.
func read[M proto.Message](t *testing.T, reply proto.Message, into M) M {
	t.Helper()
	b, err := proto.Marshal(reply)
	if err == nil {
		err = proto.Unmarshal(b, into)
	}
	if err != nil {
		t.Fatal(err)
	}
	return into
}

// TestCallByDescriptor checks calls and one-way calls of a kind that is known only by its descriptor.
func TestCallByDescriptor(t *testing.T) {
	neutral.Except(t, neutral.Outbound) // interceptors get decoded messages
	w := startProbes(t, 2)
	w.doors(t, func(t *testing.T, from *cajun.Node) {
		for _, binary := range []bool{true, false} {
			m := dynamic(t, from, probev1cajun.EchoKind, "Echo")
			reply, err := m.Call(testContext(t), extend.Engine(from), "a", request(t, m, binary, &probev1.EchoRequest{Text: "hello", Payload: []byte{1}}))
			if err != nil {
				t.Fatal(err)
			}
			if got := read(t, reply.Message, new(probev1.EchoReply)); got.GetText() != "hello" || len(got.GetPayload()) != 1 || reply.Replayed {
				t.Errorf("binary=%v: the call returned %v, replayed=%v, want an echo of the request", binary, got, reply.Replayed)
			}
		}
		m := dynamic(t, from, probev1cajun.CounterKind, "NoteSure")
		if !m.OneWay() || m.Level(extend.Engine(from)) != guarantee.AtLeastOnce {
			t.Errorf("NoteSure has one-way %v and level %v, want true and AT_LEAST_ONCE", m.OneWay(), m.Level(extend.Engine(from)))
		}
		reply, err := m.Call(testContext(t), extend.Engine(from), "noted"+from.Name(), request(t, m, true, &probev1.AddRequest{Amount: 2}))
		if _, empty := reply.Message.(*emptypb.Empty); err != nil || !empty {
			t.Errorf("the one-way call returned %v, %v, want an empty message", reply.Message, err)
		}
		eventually(t, "the message is handled", func() bool { return w.runsOf("noted"+from.Name()) == 1 })
	})
}

// TestForeignBinaryRequestsAreNotDecoded checks that a node does not decode binary requests for kinds that it does
// not host. It decodes JSON.
func TestForeignBinaryRequestsAreNotDecoded(t *testing.T) {
	neutral.Except(t, neutral.Outbound) // interceptors get decoded messages
	w := startProbes(t, 1)
	m := dynamic(t, w.Client(), probev1cajun.EchoKind, "Echo")
	if _, empty := m.NewRequest(true).(*emptypb.Empty); !empty {
		t.Errorf("a binary request is decoded into a %T", m.NewRequest(true))
	}
	req := m.NewRequest(false)
	if err := protojson.Unmarshal([]byte(`{"text":"json"}`), req); err != nil {
		t.Fatal(err)
	}
	reply, err := m.Call(testContext(t), extend.Engine(w.Client()), "a", req)
	if err != nil {
		t.Fatal(err)
	}
	if text, err := protojson.Marshal(reply.Message); err != nil || !strings.Contains(string(text), `"text":`) {
		t.Errorf("the reply as JSON is %s, %v, want the field text", text, err)
	}
}

// TestKeyFieldByDescriptor checks that requests with and without the key of the actor work, and that a wrong key is
// refused.
func TestKeyFieldByDescriptor(t *testing.T) {
	w := startProbes(t, 1)
	w.doors(t, func(t *testing.T, from *cajun.Node) {
		for method, c := range map[string]struct {
			key        string
			same, none proto.Message
			other      proto.Message
		}{
			"EchoKey":    {"a b/ü", &probev1.KeyRequest{Actor: "a b/ü"}, &probev1.KeyRequest{}, &probev1.KeyRequest{Actor: "b"}},
			"EchoNumber": {"4294967295", &probev1.NumberRequest{Actor: 4294967295}, &probev1.NumberRequest{}, &probev1.NumberRequest{Actor: 7}},
			"EchoColor":  {"2", &probev1.ColorRequest{Actor: probev1.Color_COLOR_BLUE}, &probev1.ColorRequest{}, &probev1.ColorRequest{Actor: probev1.Color_COLOR_RED}},
		} {
			for _, binary := range []bool{true, false} {
				m := dynamic(t, from, probev1cajun.EchoKind, method)
				if key, ok := m.Key(request(t, m, binary, c.same)); key != c.key || !ok {
					t.Errorf("%s: Key returned %q, %v for a request with the key", method, key, ok)
				}
				if key, ok := m.Key(request(t, m, binary, c.none)); ok {
					t.Errorf("%s: Key returned %q for a request without a key", method, key)
				}
				for _, fits := range []proto.Message{c.same, c.none} {
					reply, err := m.Call(testContext(t), extend.Engine(from), c.key, request(t, m, binary, fits))
					if err != nil {
						t.Fatalf("%s: %v", method, err)
					}
					if read(t, reply.Message, new(probev1.EchoReply)).GetText() == "" {
						t.Errorf("%s: the handler got a request without a key", method)
					}
				}
				_, err := m.Call(testContext(t), extend.Engine(from), c.key, request(t, m, binary, c.other))
				wantOutcome(t, err, guarantee.NotExecuted, "names", "Pid")
			}
		}
		m := dynamic(t, from, probev1cajun.EchoKind, "EchoNumber")
		_, err := m.Call(testContext(t), extend.Engine(from), "07", m.NewRequest(true))
		wantOutcome(t, err, guarantee.NotExecuted, "write it as 7")
	})
}

// TestDescriptorsMatchGeneratedCode checks that a descriptor and the generated code describe the same methods and
// options.
func TestDescriptorsMatchGeneratedCode(t *testing.T) {
	w := startProbes(t, 1)
	for _, kind := range []string{probev1cajun.CounterKind, probev1cajun.EchoKind} {
		here, err := extend.Engine(w.Node(0)).Kind(testContext(t), kind)
		if err != nil {
			t.Fatal(err)
		}
		there, err := extend.Engine(w.Client()).Kind(testContext(t), kind)
		if err != nil {
			t.Fatal(err)
		}
		methods := here.Descriptor().Methods()
		for i := range methods.Len() {
			name := string(methods.Get(i).Name())
			a, ok := here.Method(name)
			b, too := there.Method(name)
			if !ok || !too {
				t.Fatalf("%s/%s: found on the host: %v, found on the client: %v", kind, name, ok, too)
			}
			if x, y := optionsText(a), optionsText(b); x != y {
				t.Errorf("%s/%s: generated code has %s, but the descriptor has %s", kind, name, x, y)
			}
		}
	}
}

// TestKindsAreKnownWhileHosted checks that a client knows a kind until its last host has left, and caches its
// descriptor.
func TestKindsAreKnownWhileHosted(t *testing.T) {
	w := startProbes(t, 1)
	client := w.Client()
	first, err := extend.Engine(client).Kind(testContext(t), probev1cajun.EchoKind)
	if err != nil {
		t.Fatal(err)
	}
	if again, _ := extend.Engine(client).Kind(testContext(t), probev1cajun.EchoKind); again != first {
		t.Error("the kind was read again although nothing has changed")
	}
	members := len(client.Cluster().Members)
	w.Add()
	eventually(t, "the new node is known", func() bool { return len(client.Cluster().Members) > members })
	for range 100 { // the client returns the cached kind until the look-up has ended
		if same, err := extend.Engine(client).Kind(testContext(t), probev1cajun.EchoKind); same != first {
			t.Fatalf("the kind has changed with a node that has the same schema: %v", err)
		}
		time.Sleep(time.Millisecond)
	}
	_, err = extend.Engine(client).Kind(testContext(t), "no.such.Kind")
	if connect.CodeOf(err) != connect.CodeNotFound {
		t.Errorf("an unknown kind returned the wrong error: %v", err)
	}
	w.Node(0).Close()
	w.Node(1).Close()
	eventually(t, "the kind has no host", func() bool {
		_, err := extend.Engine(client).Kind(testContext(t), probev1cajun.EchoKind)
		return connect.CodeOf(err) == connect.CodeUnavailable
	})
	if names := extend.Engine(client).KindNames(); len(names) != 0 {
		t.Errorf("KindNames returned kinds without hosts: %v", names)
	}
}

// TestStoredRepliesAreMarkedAsReplayed checks the field Replayed of replies to repeated calls with an idempotency
// key.
func TestStoredRepliesAreMarkedAsReplayed(t *testing.T) {
	w := startProbes(t, 2)
	w.doors(t, func(t *testing.T, from *cajun.Node) {
		m := dynamic(t, from, probev1cajun.CounterKind, "AddOnce")
		call := func(amount int64, script string) (schema.Reply, error) {
			return m.Call(cajun.WithIdempotencyKey(testContext(t), "once"), extend.Engine(from), "r"+from.Name(), request(t, m, true, &probev1.AddRequest{Amount: amount, Script: script}))
		}
		first, err := call(3, "")
		if err != nil || first.Replayed {
			t.Fatalf("the first call: replayed %v, %v", first.Replayed, err)
		}
		second, err := call(3, "")
		if err != nil || !second.Replayed || !proto.Equal(second.Message, first.Message) {
			t.Errorf("the second call: replayed %v, %v", second.Replayed, err)
		}
		other, err := call(4, "")
		wantOutcome(t, err, guarantee.NotExecuted, "another request")
		if other.Replayed {
			t.Error("a refused call was marked as replayed")
		}
	})
	w.on("refuse", func(context.Context, *cajun.Self) error { return errRehearsed })
	m := dynamic(t, w.Client(), probev1cajun.CounterKind, "AddOnce")
	for attempt := range 2 {
		reply, err := m.Call(cajun.WithIdempotencyKey(testContext(t), "no"), extend.Engine(w.Client()), "no", request(t, m, true, &probev1.AddRequest{Script: "refuse"}))
		wantOutcome(t, err, guarantee.Answered)
		if reply.Replayed != (attempt > 0) {
			t.Errorf("attempt %d: Replayed is %v, want true from the second attempt on", attempt, reply.Replayed)
		}
	}
}

// TestConcurrentRepeatIsReplayed makes a call while a call with the same idempotency key runs. It gets the reply of
// that run.
func TestConcurrentRepeatIsReplayed(t *testing.T) {
	w := startProbes(t, 1)
	gate := w.hold("wait")
	m := dynamic(t, w.Client(), probev1cajun.CounterKind, "AddOnce")
	replies := make(chan schema.Reply, 2)
	call := func() {
		reply, err := m.Call(cajun.WithIdempotencyKey(testContext(t), "k"), extend.Engine(w.Client()), "a", request(t, m, true, &probev1.AddRequest{Amount: 1, Script: "wait"}))
		if err != nil {
			t.Error(err)
		}
		replies <- reply
	}
	go call()
	<-gate.entered
	go call()
	gate.release()
	a := <-replies
	b := <-replies
	if a.Replayed == b.Replayed {
		t.Errorf("Replayed is %v and %v, want true for exactly one of the calls", a.Replayed, b.Replayed)
	}
	if w.runsOf("a") != 1 {
		t.Errorf("the handler ran %d times, want 1", w.runsOf("a"))
	}
}

// TestInterceptorsGetDecodedMessages checks that outbound interceptors get decoded messages, also if the node does
// not host the kind.
func TestInterceptorsGetDecodedMessages(t *testing.T) {
	saw := make(chan string, 1)
	c := harness.Start(t, 0)
	i := c.Add(cajun.WithOutbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			saw <- string(req.ProtoReflect().Descriptor().FullName())
			return next(ctx, call, req)
		}
	}))
	c.Add(newStage().options())
	m := dynamic(t, c.Node(i), probev1cajun.EchoKind, "Echo")
	if _, err := m.Call(testContext(t), extend.Engine(c.Node(i)), "a", m.NewRequest(true)); err != nil {
		t.Fatal(err)
	}
	if got := <-saw; got != "probe.v1.EchoRequest" {
		t.Errorf("the interceptor got a %s, want a probe.v1.EchoRequest", got)
	}
}

// schemaless is a metadata store that does not return descriptors: it returns an error if on is true, and blocks if
// hangs is true.
type schemaless struct {
	metadata.Store
	on, hangs atomic.Bool
}

func (b *schemaless) Get(ctx context.Context, key string) (metadata.Entry, bool, error) {
	if b.on.Load() && strings.Contains(key, "/schemas/") {
		return metadata.Entry{}, false, errRehearsed
	}
	if b.hangs.Load() && strings.Contains(key, "/schemas/") {
		<-ctx.Done()
		return metadata.Entry{}, false, ctx.Err()
	}
	return b.Store.Get(ctx, key)
}

// TestKindsStayKnownWhileStoreFails checks that a client still knows a kind if the store fails while nodes join and
// leave.
func TestKindsStayKnownWhileStoreFails(t *testing.T) {
	const name = "generation.v1.Grown"
	older := newGeneration(name, nil).withSchema(t)
	newer := newGeneration(name, nil, "More").withSchema(t)
	store := memmeta.New()
	network := memlink.NewNetwork()
	defer store.Close()
	records := memstate.New()
	start := func(s metadata.Store, opts ...cajun.Option) *cajun.Node {
		n, err := cajun.Start(testContext(t), append(opts, cajun.WithMetadata(s), cajun.WithState(records), cajun.WithTransport(network.Transport()), harness.Quiet())...)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { n.Close() })
		return n
	}
	first := start(store, older.host())
	eyes := &schemaless{Store: store}
	client := start(eyes, cajun.WithClientOnly())
	known, err := extend.Engine(client).Kind(testContext(t), name)
	if err != nil {
		t.Fatal(err)
	}
	eyes.on.Store(true)
	start(store, newer.host())
	first.Close()
	eventually(t, "only the second node is there", func() bool {
		live := client.Cluster().Members
		return len(live) == 2 && live[0].Session != first.ID() && live[1].Session != first.ID()
	})
	for range 3 {
		if kind, err := extend.Engine(client).Kind(testContext(t), name); kind != known {
			t.Fatalf("the client no longer knows the kind: %v", err)
		}
	}
	eyes.on.Store(false)
	eventually(t, "the second node's schema is read", func() bool {
		kind, err := extend.Engine(client).Kind(testContext(t), name)
		return err == nil && kind != known
	})
}

// TestHangingStoreDelaysFirstCallOnce checks a look-up of an unknown kind while the store hangs. The look-up must not
// wait once for each host of the kind.
func TestHangingStoreDelaysFirstCallOnce(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		store := memmeta.New()
		network := memlink.NewNetwork()
		hosts := newStage().options()
		defer store.Close()
		records := memstate.New()
		start := func(s metadata.Store, opts ...cajun.Option) *cajun.Node {
			n, err := cajun.Start(t.Context(), append(opts, cajun.WithMetadata(s), cajun.WithState(records), cajun.WithTransport(network.Transport()), harness.Quiet())...)
			if err != nil {
				t.Fatal(err)
			}
			return n
		}
		for range 4 {
			defer start(store, hosts).Close()
		}
		eyes := &schemaless{Store: store}
		eyes.hangs.Store(true)
		client := start(eyes, cajun.WithClientOnly())
		defer client.Close()
		began := time.Now()
		if _, err := extend.Engine(client).Kind(t.Context(), probev1cajun.EchoKind); connect.CodeOf(err) != connect.CodeUnavailable {
			t.Errorf("the look-up returned %v, want code Unavailable", err)
		}
		if took := time.Since(began); took > 6*time.Second {
			t.Errorf("the look-up took %v, want at most 6s", took)
		}
		eyes.hangs.Store(false)
		time.Sleep(2 * time.Second)
		if _, err := extend.Engine(client).Kind(t.Context(), probev1cajun.EchoKind); err != nil {
			t.Error(err)
		}
	})
}

// withSchema gives a generation its own descriptor.
func (g *generation) withSchema(t *testing.T) *generation {
	t.Helper()
	options := new(descriptorpb.ServiceOptions)
	proto.SetExtension(options, cajunv1.E_Actor, new(cajunv1.Actor))
	name := protoreflect.FullName(g.kind.Name)
	service := &descriptorpb.ServiceDescriptorProto{Name: proto.String(string(name.Name())), Options: options}
	for _, method := range append([]string{"Say"}, g.names...) {
		service.Method = append(service.Method, &descriptorpb.MethodDescriptorProto{Name: proto.String(method), InputType: proto.String(".probe.v1.EchoRequest"), OutputType: proto.String(".probe.v1.EchoReply")})
	}
	file, err := protodesc.NewFile(&descriptorpb.FileDescriptorProto{
		Name: proto.String("generation.proto"), Package: proto.String(string(name.Parent())), Syntax: proto.String("proto3"),
		Dependency: []string{probev1.File_probe_v1_probe_proto.Path(), cajunv1.File_cajun_v1_options_proto.Path()},
		Service:    []*descriptorpb.ServiceDescriptorProto{service},
	}, protoregistry.GlobalFiles)
	if err != nil {
		t.Fatal(err)
	}
	g.kind.Schema = &file
	return g
}

// TestOlderNodesHideNoMethods checks that callers still find a new method when a node without this method starts.
func TestOlderNodesHideNoMethods(t *testing.T) {
	older := newGeneration("generation.v1.Grown", nil).withSchema(t)
	newer := newGeneration("generation.v1.Grown", nil, "More").withSchema(t)
	c := harness.Start(t, 0)
	client := c.Node(c.Add(cajun.WithClientOnly()))
	knows := func() bool {
		kind, err := extend.Engine(client).Kind(testContext(t), "generation.v1.Grown")
		if err != nil {
			t.Fatal(err)
		}
		_, ok := kind.Method("More")
		return ok
	}
	c.Add(older.host())
	if knows() {
		t.Error("the kind has a method that no node has")
	}
	upgraded := c.Add(newer.host())
	eventually(t, "the new method is known", knows)
	c.Add(older.host())
	for range 100 { // the client returns the cached kind until the look-up has ended
		if !knows() {
			t.Fatal("the method is unknown although a node has it")
		}
		time.Sleep(time.Millisecond)
	}
	c.Node(upgraded).Close()
	eventually(t, "the method is unknown after its only node has left", func() bool { return !knows() })
}
