//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	boxesv1 "github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1/boxesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
)

func TestExportImportExport(t *testing.T) {
	for s := range seed.Range(t, thorough.Rounds(2, 100)) {
		t.Run(fmt.Sprint(s), func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) { roundTrip(t, s, memstate.New(), spread.New(memstate.New(), memstate.New())) })
		})
	}
}

func TestExportImportExportBetweenStores(t *testing.T) {
	client := startEtcd(t)
	for s := range seed.Range(t, thorough.Rounds(1, 3)) {
		etcd := func(name string) state.Store {
			return harness.Must(etcdstate.New(client, fmt.Sprint("/", name, s, "/")))
		}
		stores := []state.Store{openPostgres(t), etcd("a"), memstate.New()}
		if thorough.On() {
			stores = append(stores, etcd("b"), openPostgres(t), memstate.New())
		}
		stores = append(stores, openPostgres(t))
		t.Run(fmt.Sprint(s), func(t *testing.T) { roundTrip(t, s, stores...) })
	}
}

// roundTrip fills the first store, and moves its actors from each store to the next one.
func roundTrip(t *testing.T, s uint64, stores ...state.Store) {
	w := startBoxesOn(t, new(boxProgram), stores[0])
	states := w.fill(seed.New(s, 0))
	first := w.export()
	for _, sort := range []string{"row", "history", "piece", "backlog", "dead_letter", "ended_process", "received", "key", "sent", "process", "step",
		"queue", "timer", "queued"} {
		if !strings.Contains(first, `{"type":"`+sort+`"`) {
			t.Errorf("the export has no line of the type %s", sort)
		}
	}
	for i, file := 1, first; i < len(stores); i++ {
		w = startBoxesOn(t, w.boxProgram, stores[i])
		if p := w.importFile(file, bulk.Options{Hidden: true, Replace: i%2 == 0}); strings.Contains(fmt.Sprint(p.Notes), "lacks:") ||
			strings.Contains(fmt.Sprint(p.Notes), "Left out:") {
			t.Fatalf("a whole file has the notes %q", p.Notes)
		}
		for _, atOneMoment := range []bool{false, true} {
			file = harness.Must(tryExport(neutral.Context(t), w.store, tenantHome("acme"), export.Options{WithHidden: true, AtOneMoment: atOneMoment}))
			wantSameData(t, file, first)
		}
	}
	for key, want := range states {
		w.run(key, func(_ context.Context, b *box) error {
			if encode := (proto.MarshalOptions{Deterministic: true}); string(harness.Must(encode.Marshal(b.state))) != string(harness.Must(encode.Marshal(want))) {
				t.Errorf("%s has the state %v, want %v", key, b.state, want)
			}
			return nil
		})
	}
}

// importFile is load as the command does it.
func (w boxes) importFile(file string, o bulk.Options) bulk.Preview {
	w.Helper()
	o.Folder = w.TempDir()
	m, err := bulk.Check(w.Context(), w.Node(0), strings.NewReader(file), o)
	w.Must(err)
	_, err = m.Apply(w.Context())
	w.Must(errors.Join(err, m.Close()))
	return m.Preview()
}

// wantSameData compares two exports, apart from what imports add to histories.
func wantSameData(t *testing.T, got, want string) {
	t.Helper()
	data := func(file string) []string {
		lines := strings.Split(file, "\n")
		return slices.DeleteFunc(lines[1:len(lines)-2], func(l string) bool {
			return strings.Contains(l, `"method":"(import)"`) || (strings.HasPrefix(l, `{"type":"collection"`) && strings.Contains(l, `"name":"history"`))
		})
	}
	x := append(data(got), "the end")
	y := append(data(want), "the end")
	for i := range x {
		if x[i] != y[i] {
			t.Fatalf("after the import, the export has\n%.2000s\nin the place of\n%.2000s", x[i], y[i])
		}
	}
}

// fill gives the home acme random actors, which have each feature at least once. It returns their states.
func (w boxes) fill(r seed.Random) map[string]*boxesv1.BoxState {
	keys := []string{"acme", "acme/", "acme/1", "acme/\"é\n<", "acme/z"}
	states := make(map[string]*boxesv1.BoxState)
	// some returns a few actors, at least one.
	some := func() (chosen []string) {
		for _, i := range r.Perm(len(keys))[:1+r.IntN(2)] {
			chosen = append(chosen, keys[i])
		}
		return chosen
	}
	w.run("acme-2/1", increase(1))
	for _, key := range keys {
		states[key] = randomState(r)
		w.run(key, func(_ context.Context, b *box) error {
			return proto.Unmarshal(harness.Must(proto.Marshal(states[key])), b.state)
		})
	}
	for _, key := range some() {
		w.fillRows(r, key)
	}
	w.fillWork(r, some)
	for _, key := range some() {
		w.hold(key)
		order := w.order(increase(1))
		to := some()
		w.Must(w.box(key).Tell(cajun.WithHeader(w.Context(), "token", secret), order))
		w.run(key, func(ctx context.Context, b *box) error {
			return errors.Join(b.Members.Put(ctx, &boxesv1.Item{Name: "acme/member"}), b.pid("other/1").Tell(ctx, order),
				cajun.SendAll(ctx, boxesv1cajun.BoxPid.Tell, order, b.Members), b.pid(to[0]).Tell(ctx, order),
				cajun.SendAll(ctx, boxesv1cajun.BoxPid.Tell, order, cajun.Keys(to)))
		})
	}
	return states
}

func randomState(r seed.Random) *boxesv1.BoxState {
	s := new(boxesv1.BoxState)
	for _, set := range []func(){
		func() { s.Count = -r.Int64() },
		func() {
			s.Partner = "acme/1"
			s.Secret = &boxesv1.Secret{Pin: secret}
		},
		func() {
			s.Weight = []float64{0.1, math.Inf(-1), math.Copysign(0, -1), math.Float64frombits(0x7ff8000000000123)}[r.IntN(4)]
		},
		func() {
			s.Limit = new(int32(r.IntN(2)))
			s.Colors = []boxesv1.BoxState_Color{1, 0, 7}
		},
		func() {
			s.ByName = map[string]*boxesv1.Item{"": {}, "b": {Name: "\x00\u2028"}, "a": {Number: math.MinInt64}}
		},
		func() { s.Label = &boxesv1.BoxState_Serial{Serial: math.MaxUint64 * uint64(r.IntN(2))} },
		func() { s.Since = &timestamppb.Timestamp{Seconds: []int64{0, 1.8e9, 1.8e9, -1 << 50}[r.IntN(4)]} },
		func() { s.Extra = harness.Must(structpb.NewValue(map[string]any{"a": []any{nil, 1.5, "x"}})) },
	} {
		if r.IntN(2) == 0 {
			set()
		}
	}
	switch r.IntN(6) {
	case 0:
		s.Attachment = harness.Must(anypb.New(&boxesv1.Secret{Pin: secret}))
	case 1:
		s.ProtoReflect().SetUnknown(protowire.AppendString(protowire.AppendTag(nil, 99, protowire.BytesType), secret))
	}
	return s
}

func (w boxes) fillRows(r seed.Random, key string) {
	n := 2 + r.IntN(60)
	deleted := r.Int64N(2)
	w.run(key, func(ctx context.Context, b *box) (err error) {
		for i := range n {
			err = errors.Join(err, b.Log.Append(ctx, &boxesv1.Item{Secret: &boxesv1.Secret{Pin: secret}}), b.Members.Put(ctx, &boxesv1.Item{Name: fmt.Sprint("acme/m", i)}))
		}
		return errors.Join(err, b.Notes.Put(ctx, &boxesv1.Item{Name: secret}), b.Pins.Put(ctx, &boxesv1.Secret{Pin: secret}))
	})
	w.run(key, func(ctx context.Context, b *box) error { return b.Log.Delete(ctx, int64(n)-deleted) })
}

// fillWork adds work of each sort, and waits until it rests.
func (w boxes) fillWork(r seed.Random, some func() []string) {
	ctx := w.Context()
	nothing := w.order(increase(0))
	steps := 0
	dead := 0
	// many is sometimes more than a load returns.
	many := func() int { return []int{1, 3, 140}[r.IntN(3)] }
	for _, key := range some() {
		order := w.order(increase(1))
		order.Box = key
		order.Secret = &boxesv1.Secret{Pin: secret}
		w.Must(errors.Join(cajun.Schedule(ctx, w.box(key).Tell, order, cajun.Timer{Name: "once", After: 900 * time.Hour}),
			cajun.Schedule(ctx, w.box(key).Tell, order, cajun.Timer{Name: "leap", Cron: "0 2 29 2 *"})))
		for i := range many() {
			harness.Must(w.box(key).Run(cajun.WithIdempotencyKey(ctx, fmt.Sprint("call ", i)), nothing))
		}
	}
	for _, key := range some() {
		for range many() {
			w.Must(w.box(key).Tell(ctx, w.order(failForGood)))
			dead++
		}
	}
	queued := some()[0]
	for range 3 {
		w.run(queued, func(ctx context.Context, b *box) (err error) {
			for range 25 {
				err = errors.Join(err, b.pid(queued).Work(ctx, nothing))
			}
			return err
		})
	}
	for i, key := range some() { // the processes of one method and one actor run one after the other
		parent := w.order(increase(1))
		large := w.order(increase(1))
		parent.Child, large.ResultBytes, large.Text = fmt.Sprint("/", i), int32(150_000+r.IntN(100_000)), strings.Repeat(secret, r.IntN(2)*25_000)
		w.Must(errors.Join(w.box(key).Flow(ctx, parent), w.box(key).Flow(ctx, nothing), w.box(fmt.Sprint("acme/large", i)).Flow(ctx, large)))
		steps += 6
	}
	w.run("acme/ended", openBox)
	w.Must(errors.Join(w.box("acme/ended").Flow(ctx, nothing), w.box("acme/ended").Flow(ctx, w.order(failForGood))))
	w.await(`{"type":"ended_process"`, 1)
	w.await(`{"type":"dead_letter"`, dead+1)
	w.await(`{"type":"step"`, steps+3)
}
