//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/bulk/importer"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file imports after a deployment that has changed the proto file.

// deployedService describes kinds like a program with other proto files.
type deployedService struct {
	*bulkapi.Service
	change func(*descriptorpb.FileDescriptorProto)
}

// withMessage returns a program in which one message has other fields.
func withMessage(name string, change func(*descriptorpb.DescriptorProto)) deployedService {
	return deployedService{change: func(f *descriptorpb.FileDescriptorProto) {
		if i := slices.IndexFunc(f.GetMessageType(), func(m *descriptorpb.DescriptorProto) bool { return m.GetName() == name }); i >= 0 {
			change(f.GetMessageType()[i])
		}
	}}
}

func removeAliases(f *descriptorpb.FileDescriptorProto) {
	for _, s := range f.GetService() {
		for _, m := range s.GetMethod() {
			if options := proto.GetExtension(m.GetOptions(), cajunv1.E_Method).(*cajunv1.Method); options != nil {
				options.Aliases = nil
			}
		}
	}
}

func (d deployedService) PrepareImport(ctx context.Context, r *adminv1.PrepareImportRequest) (*adminv1.PrepareImportResponse, error) {
	reply, err := d.Service.PrepareImport(ctx, r)
	for _, k := range reply.GetKinds() {
		set := new(descriptorpb.FileDescriptorSet)
		if err := proto.Unmarshal(k.GetFiles(), set); err != nil {
			return nil, err
		}
		for _, f := range set.GetFile() {
			d.change(f)
		}
		k.Files, err = proto.Marshal(set)
	}
	return reply, err
}

// applyAfter is apply for a cluster with such a program. It returns the notes of the preview, and the error of Apply.
func (w *invoices) applyAfter(d deployedService, file string, o importer.Options) (string, error) {
	w.Helper()
	d.Service = serviceOf(w.node)
	o.Folder = w.folder
	m, err := importer.Check(w.Context(), d, strings.NewReader(file), o)
	w.Must(err)
	defer m.Close()
	_, err = m.Apply(w.Context())
	return fmt.Sprint(m.Preview().Notes), err
}

// notesAfter is applyAfter for an import that has to succeed.
func (w *invoices) notesAfter(d deployedService, file string, o importer.Options) string {
	w.Helper()
	notes, err := w.applyAfter(d, file, o)
	w.Must(err)
	return notes
}

// The file is longer than the part that is read until its header is refused.
func TestImportGoesOnAfterARename(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := "key,cents,scan\nacme/1,1,\n" + strings.Repeat("\n", 3<<20) + "acme/2,2,\n"
		w.beginOnly(file, bulk.Options{Kind: invoiceKind})
		rename := withMessage("InvoiceState", func(m *descriptorpb.DescriptorProto) { m.Field[4].Name, m.Field[4].JsonName = new("image"), nil })
		w.wantTexts(w.notesAfter(rename, file, importer.Options{Kind: invoiceKind}), "The interrupted import")
		w.wantCents("acme/2", 2)
	})
}

// The script of a rehearsal has the old name of the method.
func TestImportTakesEachNameOfAMethod(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.hostSleepers()
		o := bulk.Options{Kind: promisesv1cajun.CellKind, Call: "Trunk"}
		w.apply("key,number\na,1\n", o)
		for _, o.Call = range []string{"Tree", "Trunk"} {
			w.fails("key,number\na,1\n", o, "nothing was called")
		}
	})
}

func TestImportCallsOnceAfterAnAliasIsRemoved(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.hostSleepers()
		w.apply("key,number\na,1\n", bulk.Options{Kind: promisesv1cajun.CellKind, Call: "Tree"})
		_, err := w.applyAfter(deployedService{change: removeAliases}, "key,number\na,1\n", importer.Options{Kind: promisesv1cajun.CellKind, Call: "Tree"})
		harness.WantError(w.TB, err, "nothing was called")
	})
}

func TestRestoreLeavesOutARemovedCollection(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.run("acme/1", homeadmin.Add(1))
		w.apply("key,number,text\nacme/1,1,a\n", bulk.Options{Kind: invoiceKind, Rows: "lines"})
		file := w.export(true)
		w.run("acme/1", homeadmin.Add(1))
		removal := withMessage("InvoiceRows", func(m *descriptorpb.DescriptorProto) { m.Field = m.Field[1:] })
		w.wantTexts(w.notesAfter(removal, file, importer.Options{Replace: true, Hidden: true}), "Left out: rows of lines")
		w.wantCents("acme/1", 1)
	})
}

// The cluster stores the timer under the first name of its method.
func TestRestoreAfterAnAliasIsRemoved(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.hostSleepers()
		try := promisesv1cajun.NewCellPid(w.node, "a").Try
		var file strings.Builder
		err := errors.Join(cajun.Schedule(w.Context(), try, new(promisesv1.Request), cajun.Timer{Name: "t", After: time.Hour}),
			bulk.Export(w.Context(), w.node, bulk.Kind(promisesv1cajun.CellKind), &file, bulk.ExportOptions{Hidden: true}))
		w.Must(err)
		w.wantTexts(file.String(), `"method":"Attempt"`)

		notes := w.notesAfter(deployedService{change: removeAliases}, file.String(), importer.Options{Replace: true, Hidden: true})
		if strings.Contains(notes, "cannot run") {
			w.Errorf("the notes are %s", notes)
		}
	})
}

// One deployment removes the field scan, and the next one gives its name to a new field.
func TestRestoreAfterTwoDeployments(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.run("acme/1", homeadmin.Add(1))
		file := w.export(true)
		w.run("acme/1", homeadmin.Add(1))

		removal := withMessage("InvoiceState", func(m *descriptorpb.DescriptorProto) { m.Field = m.Field[:4] })
		reuse := withMessage("InvoiceState", func(m *descriptorpb.DescriptorProto) { m.Field[4].Number = new(int32(9)) })
		node := engine.InspectorOf(extend.Engine(w.node))
		info, _ := node.Table.Kind(invoiceKind)
		for _, d := range []deployedService{removal, reuse} {
			changed := protodesc.ToFileDescriptorProto(tenantsv1.File_tenants_v1_tenants_proto)
			d.change(changed)
			described, err := protodesc.NewFile(changed, protoregistry.GlobalFiles)
			if err == nil {
				states := map[string]protoreflect.MessageDescriptor{info.Identity: described.Messages().ByName("InvoiceState")}
				err = stateschema.Remember(w.Context(), node.State, states, "")
			}
			w.Must(err)
		}

		w.notesAfter(reuse, file, importer.Options{Replace: true, Hidden: true})
		w.wantCents("acme/1", 1)
	})
}
