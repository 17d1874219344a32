package engine_test

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// silentMetadata, silentLeases and silentState never answer, like stores behind a firewall.
type silentMetadata struct{ metadata.Store }

func (silentMetadata) Get(ctx context.Context, _ string) (metadata.Entry, bool, error) {
	<-ctx.Done()
	return metadata.Entry{}, false, ctx.Err()
}

type silentLeases struct{ metadata.Store }

func (silentLeases) Grant(ctx context.Context, _ time.Duration) (metadata.Lease, error) {
	<-ctx.Done()
	return metadata.Lease{}, ctx.Err()
}

// silentState returns a state store that answers no request.
func silentState() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Before: func(ctx context.Context, _ statetest.Call) error {
		<-ctx.Done()
		return ctx.Err()
	}})
}

// TestStartEndsWithoutStores checks that Start returns an error after 10 seconds if a store does not answer, even if
// its context has no deadline. With a deadline, Start waits until then, and the node logs that.
func TestStartEndsWithoutStores(t *testing.T) {
	for name, stores := range map[string]func() (metadata.Store, state.Store){
		"metadata": func() (metadata.Store, state.Store) { return silentMetadata{memmeta.New()}, memstate.New() },
		"leases":   func() (metadata.Store, state.Store) { return silentLeases{memmeta.New()}, memstate.New() },
		"state":    func() (metadata.Store, state.Store) { return memmeta.New(), silentState() },
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				meta, records := stores()
				defer meta.Close()
				defer records.Close()
				began := time.Now()
				node, err := cajun.Start(context.Background(), cajun.WithMetadata(meta), cajun.WithState(records),
					cajun.WithTransport(memlink.NewNetwork().Transport()))
				if err == nil {
					node.Close()
					t.Fatal("Start returned no error")
				}
				if took := time.Since(began); took < 10*time.Second || took > 12*time.Second {
					t.Errorf("the start took %v, want 10s", took)
				}
				if !errors.Is(err, context.DeadlineExceeded) || !strings.Contains(err.Error(), "did not answer within 10s") {
					t.Errorf("the error does not say that a store did not answer: %v", err)
				}

				var log bytes.Buffer
				ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
				defer cancel()
				node, err = cajun.Start(ctx, cajun.WithMetadata(meta), cajun.WithState(records),
					cajun.WithTransport(memlink.NewNetwork().Transport()), cajun.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
				if err == nil {
					node.Close()
					t.Fatal("Start with a deadline returned no error")
				}
				synctest.Wait() // for the goroutine that logs
				if !strings.Contains(log.String(), "a store has not answered yet") {
					t.Errorf("the node does not log that it waits for a store:\n%s", log.String())
				}
			})
		})
	}
}
