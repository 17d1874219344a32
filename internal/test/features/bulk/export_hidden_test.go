//go:build slow

package bulk_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	boxesv1 "github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1/boxesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// rewrite changes the stored schemas of a part of the boxes.
func (w boxes) rewrite(part declared.Part, edit func(*statev1.StateSchema)) {
	name := part.Name(boxesv1cajun.BoxKind)
	w.Must(stateschema.Rewrite(w.Context(), w.store, name, harness.Must(stateschema.Load(w.Context(), w.store, []string{name}))[name], edit))
}

// TestHiddenAfterAnOlderNode removes the marks from the schemas, as a node of v0.4.0 does at its start. It also gives the message another
// name, because the command does not have the types of the program.
func TestHiddenAfterAnOlderNode(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startBoxes(t)
		w.run("acme/1", func(ctx context.Context, b *box) error {
			b.state.Secret = &boxesv1.Secret{Pin: secret}
			return b.Log.Append(ctx, &boxesv1.Item{Secret: &boxesv1.Secret{Pin: secret}})
		})
		rename := strings.NewReplacer("boxes.v1.Secret", "other.Secret").Replace
		for _, part := range []declared.Part{declared.State, declared.Rows, declared.Service} {
			w.rewrite(part, func(s *statev1.StateSchema) {
				for _, m := range s.GetMessages() {
					m.Name = rename(m.GetName())
					for _, f := range m.GetFields() {
						f.IsHidden = false
					}
				}
				for i, name := range s.GetService().GetHiddenFields() {
					s.Service.HiddenFields[i] = rename(name)
				}
			})
		}
		if file := harness.Must(tryExport(neutral.Context(t), w.store, tenantHome("acme"), export.Options{})); strings.Contains(file, secret) {
			t.Errorf("the file has a hidden value:\n%s", file)
		}
	})
}

// TestHashesOfHiddenRequests has a key with a reply, and a process that a caller with a key waits for. A PIN could be guessed from their hashes.
func TestHashesOfHiddenRequests(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startBoxes(t)
		order := w.order(increase(1))
		order.Secret = &boxesv1.Secret{Pin: "1234"}
		harness.Must(w.box("acme/1").Run(cajun.WithIdempotencyKey(neutral.Context(t), "a"), order))
		ctx, cancel := context.WithTimeout(cajun.WithIdempotencyKey(neutral.Context(t), "b"), time.Second)
		defer cancel()
		_, _ = w.box("acme/2").Child(ctx, order) // the process waits for longer
		hashes := func(o export.Options) int {
			return strings.Count(harness.Must(tryExport(neutral.Context(t), w.store, tenantHome("acme"), o)), `"request_hash"`)
		}
		all := hashes(export.Options{WithHidden: true})
		if got := hashes(export.Options{}); all < 2 || got > 0 {
			t.Errorf("the file has %d of %d hashes", got, all)
		}
		w.rewrite(declared.Service, func(s *statev1.StateSchema) { s.Service.HiddenRequests = nil })
		if got := hashes(export.Options{}); got != all {
			t.Errorf("the file has only %d of %d hashes of requests without hidden fields", got, all)
		}
	})
}

func TestAsFindsKeysInPathsAndNumbers(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startBoxes(t)
		w.run("42/1", func(ctx context.Context, b *box) error {
			b.state.Partner, b.state.Count, b.state.ByName = "Box/42/2", 42, map[string]*boxesv1.Item{"Box/420/2": {Name: "42 Main Street"}}
			return b.Notes.Put(ctx, &boxesv1.Item{Name: "42/" + secret})
		})
		file := harness.Must(tryExport(neutral.Context(t), w.store, tenantHome("42"), export.Options{WithHidden: true}))
		_, summary, err := readExport(file, exportfile.Options{As: tenantHome("43")})
		wantNotes(t, summary.Unchanged, "BoxState.partner", "BoxState.count", "Item.name")
		if all := fmt.Sprint(summary.Unchanged); err != nil || strings.Contains(all, secret) || strings.Contains(all, "by_name") || strings.Contains(all, "Main") {
			t.Errorf("the notes have a hidden value or another key: %s; error %v", all, err)
		}
	})
}
