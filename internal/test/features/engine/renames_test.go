package engine_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// shopSource is a file whose methods end with a suffix. They have the aliases with the other suffixes.
func shopSource(pkg, options, suffix string, earlier ...string) string {
	method := func(name, reply, options string) string {
		for _, e := range earlier {
			options += fmt.Sprintf(" aliases: %q", name+e)
		}
		return fmt.Sprintf("rpc %s(Number) returns (%s) { option (cajun.v1.method) = {%s}; }\n", name+suffix, reply, options)
	}
	return fmt.Sprintf(`syntax = "proto3"; package %s; import "cajun/v1/options.proto"; import "google/protobuf/empty.proto";
service Shop { option (cajun.v1.actor) = {state: "%[1]s.State" undo: UNDO_RENEW delivery: DELIVERY_EXACTLY_ONCE shards: 8 %s};
%s}
message None {} message Number { int64 n = 1; } message State { int64 n = 1; }
message Entry { int64 n = 1; } message $Rows { repeated Entry entries = 1 [(cajun.v1.rows).key = "n"]; }`, pkg, options,
		method("Add", "Number", "")+method("Book", "None", "queue: {strict_order: true}")+method("Collect", "google.protobuf.Empty", "process: true")+
			method("Doom", "None", "one_way: true retry: {max_attempts: 1}"))
}

func numberIn(m protoreflect.Message) int64 { return m.Get(m.Descriptor().Fields().ByNumber(1)).Int() }

func withNumber(n int64) func(protoreflect.Message) {
	return func(m protoreflect.Message) { m.Set(m.Descriptor().Fields().ByNumber(1), protoreflect.ValueOfInt64(n)) }
}

// shops has the programs of a test. Add adds to the state and returns it, and Doom fails. The other methods note their requests.
type shops struct {
	*versions
	mu   sync.Mutex
	work map[string][]int64 // by the key of the actor
}

func withShops(t *testing.T, f func(t *testing.T, s *shops)) {
	withReleases(t, func(t *testing.T, v *versions) { f(t, &shops{versions: v, work: make(map[string][]int64)}) })
}

func (s *shops) release(source string) *release {
	return newRelease(s.t, source, func(ctx context.Context, a *instance, method string, request, reply protoreflect.Message) error {
		switch {
		case strings.HasPrefix(method, "Doom"):
			return errors.New("doomed")
		case reply == nil:
			s.mu.Lock()
			defer s.mu.Unlock()
			s.work[a.self.Key()] = append(s.work[a.self.Key()], numberIn(request))
			return nil
		}
		withNumber(numberIn(a.state) + numberIn(request))(a.state)
		reply.SetUnknown(mustEncode(s.t, a.state.Interface()))
		if a.rows.Identity() == "" {
			return nil
		}
		row := a.newRow()
		withNumber(numberIn(a.state))(row)
		return a.rows.Put(ctx, "", row.Interface())
	})
}

func mustEncode(t *testing.T, m proto.Message) []byte {
	encoded, err := proto.Marshal(m)
	if err != nil {
		t.Error(err)
	}
	return encoded
}

func (s *shops) check(_ any, err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *shops) send(r *release, from *cajun.Node, key, method string, n int64) {
	s.t.Helper()
	s.check(r.call(s.t.Context(), from, key, method, withNumber(n)))
}

// wantSum adds 1 with an idempotency key.
func (s *shops) wantSum(r *release, from *cajun.Node, key, method, idempotencyKey string, want int64) {
	s.t.Helper()
	reply, err := r.call(cajun.WithIdempotencyKey(s.t.Context(), idempotencyKey), from, key, method, withNumber(1))
	s.check(nil, err)
	sum := reply.New()
	s.check(nil, proto.Unmarshal(mustEncode(s.t, reply.Interface()), sum.Interface()))
	if numberIn(sum) != want {
		s.t.Errorf("%s of %s with the key %s returns %d, want %d", method, key, idempotencyKey, numberIn(sum), want)
	}
}

func (s *shops) wantWork(key string, want ...int64) {
	s.t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Equal(s.work[key], want) {
		s.t.Errorf("%s has done the work %v, want %v", key, s.work[key], want)
	}
}

func (s *shops) changeQueue(from *cajun.Node, key, method string, change link.TaskKind) {
	s.t.Helper()
	s.check(dispatch.QueueNamed(extend.Engine(from), "a.Shop", key, method).Change(s.t.Context(), change, 0))
}

// TestRenameDuringUpdateAndBack lets two programs run side by side, in each order in which a team may get to an alias.
func TestRenameDuringUpdateAndBack(t *testing.T) {
	first := shopSource("a", "", "1")
	forgot := shopSource("a", "", "2")
	for name, c := range map[string]struct {
		earlier     []string
		old, suffix string
	}{
		"at once": {nil, first, "1"}, "late": {[]string{first}, forgot, "2"}, "after a rollback": {[]string{first, forgot}, first, "1"},
	} {
		t.Run(name, func(t *testing.T) {
			withShops(t, func(t *testing.T, s *shops) {
				for _, source := range c.earlier {
					s.mustStart(s.release(source).host).Close()
				}
				old := s.release(c.old)
				next := s.release(shopSource("b", `aliases: "a.Shop"`, "2", "1"))
				node := s.mustStart(old.host)
				client := s.mustStart(cajun.WithClientOnly())
				keys := strings.Fields("a b c d e f g h i j k l")
				n := int64(0)
				for _, key := range keys {
					s.changeQueue(client, key, "Book"+c.suffix, link.TaskPauseQueue)
				}
				load := func() {
					time.Sleep(5 * time.Second)
					n++
					for _, key := range keys {
						s.wantSum(next, client, key, "Add2", fmt.Sprint(n), n)
						s.wantSum(old, client, key, "Add"+c.suffix, "1", 1)
						s.wantSum(old, client, key, "Add"+c.suffix, fmt.Sprint(n), n)
						s.send(next, client, key, "Book2", 2*n-1)
						s.send(old, client, key, "Book"+c.suffix, 2*n)
						s.send(next, client, "process "+key, "Collect2", n)
					}
				}
				load()
				for _, program := range []*release{next, old} {
					other := s.mustStart(program.host)
					load()
					s.check(nil, node.Drain(t.Context()))
					node = other
					load()
				}
				for _, key := range keys {
					s.wantWork(key)
					s.changeQueue(client, key, "Book"+c.suffix, link.TaskResumeQueue)
				}
				time.Sleep(6 * processSleep)
				for _, key := range keys {
					s.wantWork(key, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10)
					s.wantWork("process "+key, 1, 2, 3, 4, 5)
				}
			})
		})
	}
}

// TestAliasAfterStoppedCanary has a node that lacked the alias. It was the latest to start, but the first program still runs.
func TestAliasAfterStoppedCanary(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		first := s.release(shopSource("a", "", "1"))
		mended := s.release(shopSource("a", "", "2", "1"))
		old := s.mustStart(first.host)
		s.mustStart(s.release(shopSource("a", "", "2")).host).Close()
		node := s.mustStart(mended.host)
		for key := range 20 {
			s.wantSum(mended, node, fmt.Sprint(key), "Add2", "k", 1)
		}
		s.check(nil, node.Drain(t.Context()))
		for key := range 20 {
			s.wantSum(first, old, fmt.Sprint(key), "Add1", "k", 1)
		}
	})
}

// TestAliasReachesNoOtherMethod has hosts on which the caller's alias is a method of its own, which adds nothing.
func TestAliasReachesNoOtherMethod(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		node := s.mustStart(s.release(strings.Replace(shopSource("a", "", "2"), "rpc Doom2", "rpc Add1(Number) returns (None) "+
			"{ option (cajun.v1.method) = {one_way: true}; }\nrpc Doom2", 1)).host)
		s.wantSum(s.release(shopSource("a", "", "2", "1")), node, "a", "Add2", "k", 1)
	})
}

func TestFormerNameOfKindIsNotGivenAway(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		s.mustStart(s.release(shopSource("b", `aliases: "a.Shop"`, "")).host).Close()
		_, err := s.start(s.release(shopSource("a", "", "")).host, s.release(shopSource("b", "", "")).host)
		if !strings.Contains(fmt.Sprint(err), "would share their actors") {
			t.Errorf("the error is %v", err)
		}
	})
}

// TestLateAliasFindsWorkOfBothNames has idempotency keys that only the store knows, a paused queue, and a line of processes.
func TestLateAliasFindsWorkOfBothNames(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		first := s.release(shopSource("a", "", "1"))
		forgot := s.release(shopSource("a", "", "2"))
		mended := s.release(shopSource("a", "", "2", "1"))
		node := s.mustStart(first.host)
		for n := int64(1); n <= 200; n++ {
			s.wantSum(first, node, "a", "Add1", fmt.Sprint(n), n)
		}
		s.changeQueue(node, "queue", "Book1", link.TaskPauseQueue)
		s.send(first, node, "queue", "Book1", 1)
		s.send(first, node, "line", "Collect1", 1)
		s.send(first, node, "a", "Doom1", 1)
		s.changeQueue(node, "both", "Book1", link.TaskPauseQueue)
		s.send(first, node, "both", "Book1", 7)
		node.Close()
		node = s.mustStart(forgot.host)
		s.changeQueue(node, "both", "Book2", link.TaskPauseQueue)
		s.send(forgot, node, "both", "Book2", 7)
		s.wantSum(forgot, node, "a", "Add2", "new", 201)
		s.send(forgot, node, "a", "Doom2", 1)
		node.Close()

		node = s.mustStart(mended.host)
		for key, want := range map[string]int64{"1": 1, "99": 99, "new": 201} {
			s.wantSum(mended, node, "a", "Add2", key, want)
		}
		s.send(mended, node, "queue", "Book2", 2)
		s.send(mended, node, "line", "Collect2", 2)
		s.check(nil, dispatch.Schedule(t.Context(), func(ctx context.Context) error {
			_, err := mended.call(ctx, node, "queue", "Book2", withNumber(3))
			return err
		}, dispatch.Timer{Name: "t", After: time.Second}))
		time.Sleep(processSleep * 3 / 2)
		s.wantWork("queue")
		s.wantWork("line", 1)
		s.changeQueue(node, "queue", "Book2", link.TaskResumeQueue)
		s.changeQueue(node, "both", "Book2", link.TaskResumeQueue)
		time.Sleep(processSleep)
		s.wantWork("both", 7, 7)
		s.wantWork("queue", 1, 2, 3)
		s.wantWork("line", 1, 2)
		list, err := extend.Engine(node).Admin().ListDeadLetters(t.Context(), &adminv1.ListDeadLettersRequest{Method: "Doom2"})
		if len(list.GetDeadLetters()) != 2 {
			t.Errorf("the dead letters of the method are %v, %v", list, err)
		}
		for letter, err := range node.DeadLetters(t.Context(), "a.Shop") {
			if letter.Method != "Doom2" {
				t.Errorf("a dead letter has the method %s: %v", letter.Method, err)
			}
		}
	})
}

func TestNameOfStoredWorkIsNotGivenAway(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		renamed := s.release(shopSource("a", "", "2", "1"))
		reused := s.release(strings.Replace(shopSource("a", "", "2"), "rpc Doom2", "rpc Collect1(Number) returns (google.protobuf.Empty) "+
			"{ option (cajun.v1.method) = {process: true}; }\nrpc Doom2", 1))
		node := s.mustStart(renamed.host)
		s.send(renamed, node, "a", "Collect2", 1)
		node.Close()
		if _, err := s.start(reused.host); !errors.Is(err, cajun.ErrSchemaRefused) || !strings.Contains(err.Error(), "give the new method another name") {
			t.Fatalf("the error is %v", err)
		}
		node = s.mustStart(renamed.host)
		time.Sleep(2 * processSleep)
		node.Close()
		s.mustStart(reused.host)
	})
}

func TestChangedReplyOfKeyIsRefused(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		source := strings.Replace(shopSource("a", "", ""), "returns (Number)", "returns (Sum)", 1)
		old := s.release(source + "message Sum { int64 n = 1; }")
		next := s.release(source + "message Sum { sint64 n = 1; }")
		node := s.mustStart(old.host)
		s.wantSum(old, node, "a", "Add", "k", 1)
		node.Close()
		if _, err := s.start(next.host); !errors.Is(err, cajun.ErrSchemaRefused) || !strings.Contains(err.Error(), "a.Shop/Add: 1 reply of an idempotency key") {
			t.Errorf("the error is %v", err)
		}
	})
}

// TestPublishedSchemasBeginHistory has a program that has left what a node of v0.4.0 does: its schema for gateways, and no history of methods.
func TestPublishedSchemasBeginHistory(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		with := func(kind string) *release {
			return s.release(strings.Replace(shopSource("a", "", ""), "Number { int64", "Number { "+kind, 1))
		}
		forget := func() {
			known, err := stateschema.LoadKind(t.Context(), s.state, "a.Shop")
			delete(known, "a.Shop")
			s.check(nil, errors.Join(err, stateschema.Erase(t.Context(), s.state, known)))
		}
		old := with("int64")
		s.mustStart(old.host).Close()
		s.mustStart(with("sint64").host).Close() // the newest schema is not the one in use
		node := s.mustStart(old.host)
		s.send(old, node, "a", "Collect", -1)
		node.Close()
		forget()
		s.mustStart(old.host).Close()
		forget()
		if _, err := s.start(with("uint64").host); !strings.Contains(fmt.Sprint(err), "Stored for a.Shop/Collect: 1 ") {
			t.Errorf("the error is %v", err)
		}
		s.mustStart(old.host)
	})
}

func TestOperatorsGetNamesOfRunningProgram(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		old := s.release(shopSource("a", "", "1"))
		node := s.mustStart(old.host)
		s.send(old, node, "a", "Collect1", 1)
		s.send(old, node, "a", "Doom1", 1)
		node.Close()
		n := extend.Engine(s.mustStart(s.release(shopSource("b", `aliases: "a.Shop"`, "2", "1")).host))
		time.Sleep(time.Second)
		request := &adminv1.GetActorRequest{Kind: "a.Shop", Key: "a"}
		admin := n.Admin()
		actor, err := admin.GetActor(t.Context(), request)
		cluster, failure := admin.GetCluster(t.Context(), new(adminv1.GetClusterRequest))
		s.check(nil, errors.Join(err, failure))
		for _, k := range cluster.GetKinds() {
			k.Names = nil
		}
		for _, q := range actor.GetQueues() {
			q.Waiting = nil // nobody sees it: a client only returns it with a clear, for which it names the stored queue
		}
		text := fmt.Sprint(n.Renamed(request, actor), n.Renamed(nil, cluster))
		for name, want := range map[string]bool{"b.Shop": true, "Collect2": true, "Doom2": true, "Book2": true, "a.Shop": false, "Collect1": false, "Doom1": false, "Book1": false} {
			if strings.Contains(text, `"`+name+`"`) != want {
				t.Errorf("the replies should have %s: %t\n%s", name, want, text)
			}
		}
	})
}

// TestDoctorDescribesKindsLikeHosts compares the schemas that generated code has stored with those of its descriptors.
func TestDoctorDescribesKindsLikeHosts(t *testing.T) {
	n := extend.Engine(startProbes(t, 1).Node(0))
	for _, name := range n.KindNames() {
		kind, err := n.Kind(t.Context(), name)
		stored, failure := n.Admin().GetStateSchemas(t.Context(), &adminv1.GetStateSchemasRequest{Kind: name})
		if err != nil || failure != nil {
			t.Fatal(err, failure)
		}
		k, err := declared.Of(kind.Descriptor(), protoregistry.GlobalTypes)
		if err != nil {
			t.Fatal(err)
		}
		for part, want := range k.Schemas(nil) {
			list := stored.GetParts()[string(part)].GetSchemas()
			if part == declared.Rows && list == nil {
				continue
			}
			if got, err := stateschema.Decode(slices.Concat(list...)); err != nil || !proto.Equal(got, want) {
				t.Errorf("the %s of %s is stored as %v (%v), want %v", part, name, got, err, want)
			}
		}
	}
}
