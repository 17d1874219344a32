//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/structpb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	boxesv1 "github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1/boxesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

func TestMoveNamesEachFieldWithTheOldHome(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startBoxes(t)
		w.run("acme/7", func(ctx context.Context, b *box) error {
			b.state.Partner, b.state.Extra = "acme", structpb.NewStringValue("acme/8")
			return b.Log.Append(ctx, &boxesv1.Item{Name: "invoice-acme-17"})
		})
		order := w.order(increase(1))
		order.Text = "acme"
		timer := cajun.Timer{Name: "bill:acme", After: time.Hour}
		w.Must(errors.Join(cajun.Schedule(neutral.Context(t), w.box("acme/7").Tell, order, timer), w.box("acme/7").Flow(neutral.Context(t), order)))
		time.Sleep(time.Second)

		actor := func(key string) *adminv1.Selection {
			return &adminv1.Selection{Kinds: []string{boxesv1cajun.BoxKind}, Key: key}
		}
		file := harness.Must(tryExport(neutral.Context(t), w.store, actor("acme/7"), export.Options{WithHidden: true}))
		move := func(to string, o exportfile.Options) []exportfile.Note {
			o.As = actor(to)
			_, summary, err := readOwnExport(file, o)
			w.Must(err)
			return summary.Unchanged
		}

		wantNotes(t, move("beta/7", afterDeployments()), "BoxState.partner", "BoxState.extra", "Item.name", "Order.text", "names of timers")
		withoutMethods := afterDeployments(func(f protoFile) { f.Service[0].Method = f.Service[0].Method[:1] })
		wantNotes(t, move("beta/7", withoutMethods), "requests for boxes.v1.Box.Tell")
		if notes := fmt.Sprint(move("acme/9", afterDeployments())); strings.Contains(notes, "boxes.v1.") {
			t.Errorf("a move within the home has the notes %s", notes)
		}
	})
}
