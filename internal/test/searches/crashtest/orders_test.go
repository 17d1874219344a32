//go:build slow && unix

package crashtest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// The orders of this test are processes that charge a card, wait for an approval, and ship.
var (
	orders  = &cajun.Kind{Name: "crash.v1.Order", Delivery: guarantee.ExactlyOnce}
	fulfil  = cajun.NewOneWay[*wrapperspb.BoolValue](orders, "Fulfil", cajun.MethodOptions{})
	approve = cajun.NewMethod[*wrapperspb.BoolValue, *wrapperspb.BoolValue](orders, "Approve", cajun.MethodOptions{})
	look    = cajun.NewMethod[*wrapperspb.BoolValue, *structpb.Struct](orders, "Look", cajun.MethodOptions{NoSideEffects: true})
)

// order has numbers in its state, which count the turns.
type order struct{ state *structpb.Struct }

func newOrder(_ *cajun.Self, s *structpb.Struct) (*order, error) {
	if s.Fields == nil {
		s.Fields = make(map[string]*structpb.Value)
	}
	return &order{s}, nil
}

func (o *order) count(field string) {
	o.state.Fields[field] = structpb.NewNumberValue(o.state.Fields[field].GetNumberValue() + 1)
}

func (o *order) Approve(_ context.Context, r *wrapperspb.BoolValue) (*wrapperspb.BoolValue, error) {
	o.count("approved")
	return r, nil
}

func (o *order) Look(context.Context, *wrapperspb.BoolValue) (*structpb.Struct, error) {
	return o.state, nil
}

// hostOrders hosts orders that use the services at an address.
func hostOrders(services string) cajun.Option {
	return cajun.HostWithState(orders, newOrder, cajun.Handle(approve, (*order).Approve), cajun.Handle(look, (*order).Look),
		cajun.HandleProcess(fulfil, func(p *cajun.Process[*order], _ *wrapperspb.BoolValue) error {
			receipt, err := cajun.Step(p, "charge", func(ctx context.Context, key string) (string, error) {
				return use(ctx, services, p.Key(), "charge", key)
			})
			if err != nil {
				return err
			}
			if err := p.Turn("paid", func(_ context.Context, o *order) error { o.count("paid"); return nil }); err != nil {
				return err
			}
			cajun.Wait(p, "approval", time.Hour, func(o *order) (bool, bool) { return true, o.state.Fields["approved"] != nil })
			if _, err := cajun.Step(p, "ship", func(ctx context.Context, key string) (string, error) {
				return use(ctx, services, p.Key(), "ship", key)
			}); err != nil {
				return err
			}
			return p.Turn("end", func(_ context.Context, o *order) error {
				o.count("ended")
				o.state.Fields["receipt"] = structpb.NewStringValue(receipt)
				return nil
			})
		}))
}

// use calls an outside service, and returns its receipt.
func use(ctx context.Context, services, order, step, key string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, services+"/"+step+"?"+url.Values{"order": {order}, "key": {key}}.Encode(), nil)
	if err != nil {
		return "", err
	}
	reply, err := http.DefaultClient.Do(request)
	if err != nil {
		return "", err
	}
	defer reply.Body.Close()
	receipt, err := io.ReadAll(reply.Body)
	if err == nil && reply.StatusCode != http.StatusOK {
		err = errors.New(reply.Status)
	}
	return string(receipt), err
}

// outside are the outside services. They recognize keys, as a card service does.
type outside struct {
	random seed.Random

	mu sync.Mutex
	// keys has the keys of each step of an order, with their numbers of calls, and owners has the step of each key.
	keys   map[string]map[string]int
	owners map[string]string
	wrong  []string
}

func (s *outside) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	step := r.FormValue("order") + r.URL.Path
	key := r.FormValue("key")
	s.mu.Lock()
	if s.keys[step] == nil {
		s.keys[step] = make(map[string]int)
	}
	s.keys[step][key]++
	if owner := s.owners[key]; owner != "" && owner != step {
		s.wrong = append(s.wrong, fmt.Sprintf("%s has the key of %s", step, owner))
	}
	s.owners[key] = step
	s.mu.Unlock()
	pause(s.random.Below(20 * time.Millisecond))
	if s.random.IntN(4) == 0 { // after the effect
		http.Error(w, "sometimes", http.StatusInternalServerError)
		return
	}
	fmt.Fprint(w, "receipt ", key)
}

// TestOrders kills and stops nodes while they run processes. The keys of a step never change, so the services see each order
// once. Each turn counts once, and all orders end.
func TestOrders(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "random faults take half a minute")
	onEachStore(t, func(t *testing.T, m mortal) {
		const n = 100
		services := &outside{random: seed.For(t), keys: make(map[string]map[string]int), owners: make(map[string]string)}
		server := httptest.NewServer(services)
		defer server.Close()
		m.Services = server.URL
		c := startOn(t, m.store, 3, usualTTL)
		pid := func(i int) cajun.Pid { return cajun.NewPid(c.caller, orders, fmt.Sprint(i)) }
		random := seed.For(t).Rand
		var work sync.WaitGroup
		for i := range n {
			work.Go(func() {
				pause(services.random.Below(3 * time.Second))
				ctx, cancel := context.WithTimeout(t.Context(), process.Limit(callTimeout))
				defer cancel()
				if err := fulfil.Send(ctx, pid(i), wrapperspb.Bool(true)); err != nil {
					t.Errorf("order %d does not start: %v", i, err)
				}
				pause(services.random.Below(2 * time.Second))
				if _, err := approve.Call(ctx, pid(i), wrapperspb.Bool(true)); err != nil {
					t.Errorf("order %d cannot be approved: %v", i, err)
				}
			})
		}
		for range thorough.Rounds(1, 6) {
			c.injectFault(random)
			pause(time.Duration(random.IntN(1000)) * time.Millisecond)
		}
		work.Wait()
		repeated := 0
		for i := range n {
			var state map[string]*structpb.Value
			c.eventually(fmt.Sprint("order ", i, " ends"), func() bool {
				s, err := look.Call(t.Context(), pid(i), wrapperspb.Bool(true))
				state = s.GetFields()
				return err == nil && state["ended"] != nil
			})
			if state["paid"].GetNumberValue() != 1 || state["ended"].GetNumberValue() != 1 || state["approved"].GetNumberValue() != 1 {
				t.Errorf("the turns of order %d have counted %v", i, state)
			}
			for _, step := range []string{"/charge", "/ship"} {
				keys := services.keys[fmt.Sprint(i, step)]
				if len(keys) != 1 {
					t.Errorf("the step %s of order %d had the keys %v", step, i, keys)
				}
				for key, calls := range keys {
					repeated += calls - 1
					if step == "/charge" && !strings.HasSuffix(state["receipt"].GetStringValue(), key) {
						t.Errorf("order %d has the wrong receipt %v", i, state["receipt"])
					}
				}
			}
		}
		t.Logf("%d of %d steps ran again", repeated, 2*n)
		if len(services.wrong) > 0 || repeated == 0 {
			t.Errorf("%d repeated steps, errors: %v", repeated, services.wrong)
		}
	})
}
