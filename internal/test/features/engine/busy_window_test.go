package engine_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state/memstate"
)

// bidder is an auction that counts its calls as the price. A call that names a seller also calls this other auction.
type bidder struct {
	self  *cajun.Self
	state *probev1.AuctionState
}

func (b *bidder) Put(ctx context.Context, r *probev1.PutRequest) (*probev1.PutResponse, error) {
	b.state.Price++
	if to := r.GetState().GetSeller(); to != "" {
		return probev1cajun.NewAuctionPid(b.self, to).Put(ctx, &probev1.PutRequest{})
	}
	return &probev1.PutResponse{}, nil
}

// TestManyCallsWaitForTransaction checks that a transaction is stored although the maximum number of calls from its node to
// the actor at the storer is outstanding. These calls wait for the transaction.
func TestManyCallsWaitForTransaction(t *testing.T) {
	t.Parallel()
	for name, pay := range map[string]func(ctx context.Context, from *cajun.Node, payer, shop string) error{
		"handler": func(ctx context.Context, from *cajun.Node, payer, shop string) error {
			_, err := probev1cajun.NewAuctionPid(from, payer).Put(ctx, &probev1.PutRequest{State: &probev1.AuctionState{Seller: shop}})
			return err
		},
		"Atomically": func(ctx context.Context, from *cajun.Node, _, shop string) error {
			return cajun.Atomically(ctx, from, func(ctx context.Context) error {
				_, err := probev1cajun.NewAuctionPid(from, shop).Put(ctx, &probev1.PutRequest{})
				return err
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				const payers, others, limit = 30, 2 * guarantee.MaxOutstanding, 10 * time.Second
				var prices sync.Map
				w := startProbes(t, 2, cajun.WithState(slowStore(memstate.New(), 10*time.Millisecond)),
					probev1cajun.HostAuction(func(self *cajun.Self, st *probev1.AuctionState) (*bidder, error) {
						prices.Store(self.Key(), st)
						return &bidder{self, st}, nil
					}))
				w.Faults(link.Faults{Delay: time.Millisecond})
				shop := w.placed(1, "shop", func(key string) (cajun.Target, error) {
					pid := probev1cajun.NewAuctionPid(w.Node(0), key)
					_, err := pid.Put(testContext(t), &probev1.PutRequest{})
					return pid, err
				})
				handled := func() int64 {
					st, _ := prices.Load(shop)
					return st.(*probev1.AuctionState).GetPrice()
				}
				before := handled()
				began := time.Now()
				var all sync.WaitGroup
				for i := range payers + others {
					all.Go(func() {
						ctx := testContext(t)
						err := error(nil)
						if i >= others {
							err = pay(ctx, w.Node(0), fmt.Sprint("payer ", i), shop)
						} else {
							_, err = probev1cajun.NewAuctionPid(w.Node(0), shop).Put(ctx, &probev1.PutRequest{})
						}
						if err != nil {
							t.Error(err)
						}
					})
				}
				all.Wait()
				if took := time.Since(began); took > limit {
					t.Errorf("the calls took %v, want at most %v", took, limit)
				}
				if got := handled() - before; got != payers+others {
					t.Errorf("%d calls of the shop are stored, want %d", got, payers+others)
				}
			})
		})
	}
}
