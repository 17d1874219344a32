package engine_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/rowadmin"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// oneLoss leaves one write to either store without an outcome.
type oneLoss struct {
	mu sync.Mutex
	// left counts the writes up to that one. fate says what becomes of it.
	left int
	fate string
	// late is applied before the next write.
	late func() error
}

func loseOne[T any](l *oneLoss, write func() (T, error)) (none T, _ error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.late != nil {
		_, l.late = l.late(), nil
	}
	l.left--
	switch {
	case l.left != 0:
		return write()
	case l.fate == "applied":
		_, _ = write()
	case l.fate == "late":
		l.late = func() error { _, err := write(); return err }
	}
	return none, errors.New("the connection broke")
}

// end reports whether the write was reached, and spares all later ones.
func (l *oneLoss) end() (isReached bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	isReached = l.left <= 0
	l.left = 0
	return isReached
}

type oneLossMetadata struct {
	metadata.Store
	loss *oneLoss
}

func (s oneLossMetadata) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	return loseOne(s.loss, func() (metadata.Result, error) { return s.Store.Commit(ctx, t) })
}

func (s oneLossMetadata) Grant(ctx context.Context, ttl time.Duration) (metadata.Lease, error) {
	return loseOne(s.loss, func() (metadata.Lease, error) { return s.Store.Grant(ctx, ttl) })
}

type oneLossState struct {
	loss *oneLoss
}

func (s oneLossState) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Bind: s.bind, Commit: s.commit, Seal: s.seal})
}

func (s oneLossState) bind(ctx context.Context, id string, next statetest.BindFunc) error {
	_, err := loseOne(s.loss, func() (any, error) { return nil, next(ctx, id) })
	return err
}

func (s oneLossState) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	_, err := loseOne(s.loss, func() (any, error) { return nil, next(ctx, commits) })
	return err
}

func (s oneLossState) seal(ctx context.Context, seals []state.Seal, next statetest.SealFunc) []error {
	all := make([]error, len(seals))
	for i := range seals {
		_, all[i] = loseOne(s.loss, func() (any, error) { return nil, next(ctx, seals[i:i+1])[0] })
	}
	return all
}

// TestStartSurvivesEachLostWrite starts the first two nodes of a cluster, and loses each of their writes in turn.
func TestStartSurvivesEachLostWrite(t *testing.T) {
	for _, fate := range []string{"lost", "applied", "late"} {
		for n, isReached := 1, true; isReached; n++ {
			isReached = false
			t.Run(fmt.Sprint(fate, "/", n), func(t *testing.T) {
				bubble.Test(t, func(t *testing.T) {
					loss := &oneLoss{left: n, fate: fate}
					meta := memmeta.New()
					records := memstate.New()
					network := memlink.NewNetwork()
					defer meta.Close()
					defer records.Close()
					var rooms rowadmin.Club
					var nodes []*cajun.Node
					for _, option := range []cajun.Option{cajun.WithPause(), cajun.Options()} { // a pause needs further writes of both
						node, err := cajun.Start(t.Context(), option, rooms.Host(), cajun.WithTransport(network.Transport()),
							cajun.WithMetadata(oneLossMetadata{meta, loss}), cajun.WithState(oneLossState{loss}.wrap(records)),
							harness.Quiet())
						if err != nil {
							isReached = loss.end()
							t.Fatal(err)
						}
						defer node.Close()
						nodes = append(nodes, node)
					}
					isReached = loss.end()
					for _, node := range nodes {
						rooms.Fill(t, node, "go", 1)
					}
				})
			})
		}
	}
}
