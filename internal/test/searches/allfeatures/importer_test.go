package allfeatures

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/bulk/importer"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file runs the importer, and interrupts it.

// importFile imports a file. After an interruption, it runs the same import again, as the error says.
func (c *client) importFile(ctx context.Context, file []byte, o importer.Options) (result importer.Result, _ error) {
	w := c.w
	interruptions := c.IntN(3)
	o.Folder = w.newFolder()
	err := insist(func() error {
		through := console{Service: serviceOf(w.cluster.Client()), client: c, rows: faults.Pick[uint32](c.Rand, 2, 10, 100)}
		interruptions--
		if interruptions >= 0 {
			through.lasts = 1 + c.someTime(faults.Pick(c.Rand, 2, 10))
		}
		m, err := importer.Check(ctx, through, bytes.NewReader(file), o)
		if err != nil {
			return err
		}
		result, err = m.Apply(ctx)
		w.locked(func() {
			w.note("an import has ended:", fmt.Sprintf("%+v, %v", result, err))
			if m.Preview().Continues {
				w.numbers["continued imports"]++
			}
		})
		if err != nil { // so calls change what the import has written
			time.Sleep(c.someTime(30))
		}
		return errors.Join(err, m.Close())
	})
	return result, err
}

func serviceOf(node *cajun.Node) *bulkapi.Service {
	return bulkapi.New(engine.InspectorOf(extend.Engine(node)))
}

// insist repeats f while its error may pass.
func insist(f func() error) (err error) {
	codes := []connect.Code{connect.CodeInvalidArgument, connect.CodeFailedPrecondition, connect.CodeInternal, connect.CodeDataLoss}
	for began, pause := time.Now(), time.Millisecond; time.Since(began) < 5*time.Minute; pause = min(2*pause, time.Second) {
		err = f()
		isFinal := errors.Is(err, importer.ErrRefused) || errors.Is(err, importer.ErrIncomplete) || errors.Is(err, export.ErrEmpty)
		if err == nil || isFinal || slices.Contains(codes, connect.CodeOf(err)) {
			break
		}
		time.Sleep(pause)
	}
	return err
}

// A console serves one command. It writes through the node of its client, which faults may kill.
type console struct {
	importer.Service
	client *client
	// rows is the most rows in a step. lasts is the time after which the command is interrupted in a write, or 0.
	rows  uint32
	lasts time.Duration
}

func (c console) PrepareImport(ctx context.Context, r *adminv1.PrepareImportRequest) (*adminv1.PrepareImportResponse, error) {
	reply, err := c.Service.PrepareImport(ctx, r)
	if err == nil {
		reply.StepRows = c.rows
	}
	return reply, err
}

func (c console) CallEach(ctx context.Context, r *adminv1.CallEachRequest) (*adminv1.CallEachResponse, error) {
	return interrupt(ctx, c.lasts, serviceOf(c.client.node()).CallEach, r)
}

// Import keeps a cell closed that the importer would only hold. A restore would undo the calls in between, and the checks allow no loss.
func (c console) Import(ctx context.Context, r *adminv1.ImportRequest) (*adminv1.ImportResponse, error) {
	if step := r.GetActors()[0].GetSteps()[0]; step.GetAction() == statev1.ImportStep_ACTION_HOLD {
		step.Action = statev1.ImportStep_ACTION_CLOSE
		return c.Service.Import(ctx, r)
	}
	return interrupt(ctx, c.lasts, serviceOf(c.client.node()).Import, r)
}

// interrupt makes a request. If that lasts too long, it is cancelled, and the importer gets an error that ends it.
func interrupt[Q, R any](ctx context.Context, lasts time.Duration, method func(context.Context, *Q) (*R, error), request *Q) (*R, error) {
	if lasts == 0 {
		return method(ctx, request)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer time.AfterFunc(lasts, cancel).Stop()
	if reply, err := method(ctx, request); ctx.Err() == nil {
		return reply, err
	}
	return nil, errors.New("the command is interrupted")
}

// makeStep repeats a step for a cell until it is made.
func (w *history) makeStep(ctx context.Context, key string, step *statev1.ImportStep) error {
	return insist(func() error {
		reply, err := serviceOf(w.cluster.Client()).Import(ctx, &adminv1.ImportRequest{Actors: []*adminv1.ActorSteps{
			{Kind: kindOf(key), Key: key, Steps: []*statev1.ImportStep{step}}}})
		if err != nil {
			return err
		}
		if a := reply.GetActors()[0]; a.GetFailure() != nil || a.GetAnswered() == 0 || a.GetResult().GetOutcome() == statev1.ImportResult_OUTCOME_BUSY {
			return fmt.Errorf("%v has the answer {%v}", step.GetAction(), a)
		}
		return nil
	})
}
