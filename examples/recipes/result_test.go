package recipes

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
	"github.com/cajun-go/cajun/internal/test/bubble"
)

// TestResult kills the node of a report while its step runs and a reader waits.
func TestResult(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var attempts atomic.Int64
		begun := make(chan struct{})
		c := cajuntest.Start(t, 3, cajuntest.WithUndo(), recipesv1cajun.HostReport(newReport, renderer(func(ctx context.Context, _, query string) (string, error) {
			if attempts.Add(1) == 1 {
				close(begun)
				<-ctx.Done()
			}
			return "/reports/" + query, ctx.Err()
		})))
		ctx, r, req := t.Context(), recipesv1cajun.NewReportPid(c.Client(), "17"), &recipesv1.ReportRequest{Query: "sales"}
		wantCode(t, "before the order", errorOf(await(ctx, c.Client(), "17")), connect.CodeNotFound)
		must(r.Order(ctx, req))(t)
		<-begun
		var reader sync.WaitGroup
		reader.Go(func() {
			if state, err := await(ctx, c.Client(), "17"); state.GetUrl() != "/reports/sales" {
				t.Errorf("the reader gets %v, %v", state, err)
			}
		})
		impatient, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		wantCode(t, "a reader that gives up", errorOf(await(impatient, c.Client(), "17")), connect.CodeDeadlineExceeded)
		for node := range 3 {
			c.Kill(node)
		}
		<-time.After(2 * time.Minute) // longer than the call timeout, so the watch reports an error
		c.Restart(0)
		reader.Wait()

		must(r.Order(ctx, req))(t)
		wantCode(t, "another query", errorOf(r.Order(ctx, &recipesv1.ReportRequest{Query: "costs"})), connect.CodeAlreadyExists)
		c.Advance(6 * 24 * time.Hour)
		wantEqual(t, "attempts", attempts.Load(), 2)
		wantEqual(t, "a late reader", must(await(ctx, c.Client(), "17"))(t).GetUrl(), "/reports/sales")
		c.Advance(9 * 24 * time.Hour)
		wantCode(t, "after the ttl", errorOf(await(ctx, c.Client(), "17")), connect.CodeNotFound)
	})
}

func TestFailureIsAResult(t *testing.T) {
	host := recipesv1cajun.HostReport(newReport, renderer(func(_ context.Context, _, query string) (string, error) {
		if query == "wrong" {
			return "", cajun.Final(connect.NewError(connect.CodeInvalidArgument, "no such column"))
		}
		return "", errors.New("the renderer is away")
	}))
	inCluster(t, host, func(t *testing.T, c *cajuntest.Cluster) {
		for query, failure := range map[string]string{"wrong": "invalid_argument: no such column", "": "unavailable: the report has failed for an hour"} {
			r := recipesv1cajun.NewReportPid(c.Client(), "key "+query)
			must(r.Order(t.Context(), &recipesv1.ReportRequest{Query: query}))(t)
			c.Advance(2 * time.Hour)
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			wantEqual(t, "failure", must(await(ctx, c.Client(), r.Key()))(t).GetFailure(), failure)
			cancel()
		}
		wantNoDeadLetters(t, c, recipesv1cajun.ReportKind)
	})
}
