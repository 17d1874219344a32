package imports

import (
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun/bulk"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file checks that an operator learns the next step.

func TestConflictOfARepairNamesTheNextStep(t *testing.T) {
	test(t, func(w *world) {
		w.do("acme/1", homeadmin.Add(1))
		m := w.check("key,cents\nacme/1,5\n", bulk.Options{Kind: kind, Update: true})
		w.do("acme/1", homeadmin.Add(1))
		_, err := m.Apply(w.Context())
		w.wantTexts(fmt.Sprint(err), "Make a new file", "would overwrite")
	})
}

func TestHolderOfAUniqueValueIsNamed(t *testing.T) {
	test(t, func(w *world) {
		fill := bulk.Options{Kind: kind, Replace: true}
		w.apply("key,cents,number\nacme/1,1,A\n", fill)
		file := w.export(true)
		w.apply("key,number\nacme/1,B\n", fill)
		m := w.check(file, restoring())
		w.apply("key,number\nbeta/1,A\n", fill)
		_, err := m.Apply(w.Context())
		w.wantTexts(fmt.Sprint(err), `"beta/1"`, "1 actors refuse calls")
	})
}

func TestCancelledRestoreLeavesEarlierHoldsAsTheyWere(t *testing.T) {
	test(t, func(w *world) {
		w.Fill(w.T, w.pid("acme/1"))
		time.Sleep(time.Minute)
		file := w.export(true)
		w.apply(file, restoring())
		w.interrupt(file, restoring(), "closing")
		held, err := bulkapi.New(engine.InspectorOf(extend.Engine(w.node))).ListHeld(w.Context(), new(adminv1.ListHeldRequest))
		if all := held.GetActors(); len(all) != 1 || all[0].GetAwaitsRestore() {
			w.Errorf("the held actors are %v (%v)", all, err)
		}
	})
}

func TestCompressedExportIsNamed(t *testing.T) {
	test(t, func(w *world) {
		w.refused("\x1f\x8b\x08\x00", restoring(), "unpack")
	})
}
