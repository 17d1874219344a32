package recipes

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// testKeys returns keys with these numbers.
func testKeys(numbers ...byte) map[byte][]byte {
	keys := map[byte][]byte{}
	for _, number := range numbers {
		keys[number] = bytes.Repeat([]byte{number}, 32)
	}
	return keys
}

// TestEncryptionConforms uses PostgreSQL, because the suite demands commits of 1 MiB. The other stores have no room for the overhead then.
func TestEncryptionConforms(t *testing.T) {
	thorough.Only(t, "the suite takes long on PostgreSQL")
	url := pgtest.New(t, "").Conn
	var schemas atomic.Int64
	statetest.Run(t, func(t testing.TB) state.Store {
		inner, err := pgstate.Open(t.Context(), url, pgstate.WithSchema(fmt.Sprint("s", schemas.Add(1))))
		if err != nil {
			t.Fatal(err)
		}
		store, err := withEncryption(inner, testKeys(1), 1)
		if err != nil {
			t.Fatal(err)
		}
		return store
	})
}

// wiretap collects what reaches a store.
type wiretap struct {
	mu            sync.Mutex
	values, names bytes.Buffer
}

func (w *wiretap) add(_ context.Context, call statetest.Call) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, c := range call.Commits {
		w.values.Write(c.Record)
		fmt.Fprint(&w.names, c.Actor.Key, c.PutIndex)
		lists := [][]state.Row{c.Put}
		for _, change := range c.Collections {
			lists = append(lists, change.Put)
		}
		for _, rows := range lists {
			for _, row := range rows {
				w.values.Write(row.Value)
				w.names.WriteString(row.Name)
			}
		}
	}
	return nil
}

// TestEncryption stores a state, a step result, a row, a timer and a reply, and reads them on other nodes. It also runs a query.
func TestEncryption(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var tap wiretap
		inner := statetest.Wrap(memstate.New(), statetest.Hooks{Before: tap.add})
		tokens := make(chan string, 10)
		ask := notary(func(_ context.Context, _, token string) error {
			tokens <- token
			return nil
		})
		c := cajuntest.Start(t, 3, cajun.WithState(must(withEncryption(inner, testKeys(1), 1))(t)),
			recipesv1cajun.HostContract(newContract, ask), recipesv1cajun.HostStock(newStock), recipesv1cajun.HostThermostat(newThermostat))
		ctx := t.Context()

		lease := recipesv1cajun.NewContractPid(c.Client(), "the lease")
		check(t, cajun.ProcessOfCall(lease.Collect).Start(ctx, &emptypb.Empty{}))
		token := <-tokens
		lamps := recipesv1cajun.NewStockPid(c.Client(), "lamp")
		must(lamps.Restock(ctx, &recipesv1.RestockRequest{Pieces: 3}))(t)
		must(lamps.Reserve(cajun.WithIdempotencyKey(ctx, "request 17"), &recipesv1.ReserveRequest{Id: "ann@example.com", Pieces: 1}))(t)
		c.Advance(time.Second)

		crash(c, lease)
		crash(c, lamps)
		check(t, callBack(ctx, c.Client(), verdictFor(token, true)))
		wantEqual(t, "is signed", must(cajun.ProcessOfCall(lease.Collect).Result(ctx))(t).GetIsSigned(), true)
		c.Advance(holdTime)
		wantEqual(t, "pieces after the timer", must(lamps.Restock(ctx, &recipesv1.RestockRequest{}))(t).GetAvailable(), 3)

		must(recipesv1cajun.NewThermostatPid(c.Client(), "hall").SetTarget(ctx, &recipesv1.Temperature{Celsius: 21}))(t)
		found, _, err := recipesv1cajun.ThermostatsByKey(c.Client()).Is("hall").StatesPage(ctx, "")
		if err != nil || len(found) != 1 || found[0].State.GetTargetCelsius() != 21 {
			t.Errorf("the query returns %v, %v", found, err)
		}

		tap.mu.Lock()
		defer tap.mu.Unlock()
		random, _, _ := strings.Cut(token, ".")
		for _, text := range []string{random, "ann@example.com"} {
			wantEqual(t, "a value has "+text, strings.Contains(tap.values.String(), text), false)
		}
		for _, text := range []string{"the lease", "ann@example.com", "request 17"} { // as the page says
			wantEqual(t, "a name has "+text, strings.Contains(tap.names.String(), text), true)
		}
	})
}

// TestKeysOfEncryption rotates a key, and reads values that it must refuse.
func TestKeysOfEncryption(t *testing.T) {
	ctx, inner := t.Context(), memstate.New()
	shard, fence := state.Shard{Kind: "a.B"}, state.Fence{Epoch: 1, Session: "s"}
	check(t, inner.Seal(ctx, []state.Seal{{Shard: shard, Fence: fence}})[0])
	put := func(s state.Store, key string, record []byte) {
		check(t, s.Commit(ctx, []state.Commit{{Actor: state.Actor{Shard: shard, Key: key}, Fence: fence, Record: record}}))
	}
	get := func(s state.Store, key string) string {
		snapshot, err := s.Load(ctx, state.Actor{Shard: shard, Key: key}, fence)
		if err != nil {
			return err.Error()
		}
		return string(snapshot.Record)
	}

	old := must(withEncryption(inner, testKeys(1), 1))(t)
	rotated := must(withEncryption(inner, testKeys(1, 2), 2))(t)
	wrong := must(withEncryption(inner, map[byte][]byte{1: testKeys(9)[9]}, 1))(t)
	put(old, "ann", []byte("old"))
	put(rotated, "bob", []byte("new"))
	put(inner, "copy", []byte(get(inner, "ann")))
	put(inner, "plain", bytes.Repeat([]byte("plain"), 20))
	for _, tt := range []struct{ got, want string }{
		{get(rotated, "ann"), "old"},
		{get(rotated, "bob"), "new"},
		{get(old, "bob"), "a stored value of a.B needs the key 2, which this node lacks"},
		{get(wrong, "ann"), "a stored value of a.B was changed, or the key 1 is wrong"},
		{get(old, "copy"), "a stored value of a.B was changed, or the key 1 is wrong"},
		{get(old, "plain"), "a stored value of a.B is not encrypted"},
	} {
		wantEqual(t, "the read", tt.got, tt.want)
	}
	wantEqual(t, "a missing key is refused", errorOf(withEncryption(inner, testKeys(1), 2)) != nil, true)
	wantEqual(t, "a short key is refused", errorOf(withEncryption(inner, map[byte][]byte{1: {1}}, 1)) != nil, true)

	// The largest commit that the wrapper allows fits into the store.
	limits := old.Limits()
	full := state.Commit{Actor: state.Actor{Shard: shard, Key: "full"}, Fence: fence, Collections: []state.CollectionChange{{Collection: 1 << 32}}}
	for i := range limits.CollectionRows {
		full.Collections[0].Put = append(full.Collections[0].Put, state.Row{Name: fmt.Sprintf("%06d", i)})
	}
	full.Put = full.Collections[0].Put[:limits.Rows]
	full.Record = make([]byte, limits.Bytes-full.Size())
	check(t, old.Commit(ctx, []state.Commit{full}))
}
