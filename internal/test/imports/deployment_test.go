package imports

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun/bulk"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/importer"
	"github.com/cajun-go/cajun/internal/test/gen/promises/v1/promisesv1cajun"
	"github.com/cajun-go/cajun/internal/test/tenants"
	"github.com/cajun-go/cajun/internal/view/bulkapi"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file imports after a deployment that has changed the proto file.

// deployed describes invoices like a program in which one message has other fields.
type deployed struct {
	*bulkapi.Service
	message string
	change  func(*descriptorpb.DescriptorProto)
}

func (d deployed) PrepareImport(ctx context.Context, r *adminv1.PrepareImportRequest) (*adminv1.PrepareImportResponse, error) {
	reply, err := d.Service.PrepareImport(ctx, r)
	for _, k := range reply.GetKinds() {
		set := new(descriptorpb.FileDescriptorSet)
		if err := proto.Unmarshal(k.GetFiles(), set); err != nil {
			return nil, err
		}
		for _, f := range set.GetFile() {
			if i := slices.IndexFunc(f.GetMessageType(), func(m *descriptorpb.DescriptorProto) bool { return m.GetName() == d.message }); i >= 0 {
				d.change(f.GetMessageType()[i])
			}
		}
		k.Files, err = proto.Marshal(set)
	}
	return reply, err
}

// applyAfter is apply for a cluster with such a program. It returns the notes of the preview.
func (w *world) applyAfter(d deployed, file string, o importer.Options) string {
	w.Helper()
	d.Service, o.Folder = bulkapi.New(engine.InspectorOf(w.node.Runtime())), w.folder
	m, err := importer.Check(w.Context(), d, strings.NewReader(file), o)
	if err != nil {
		w.Fatal(err)
	}
	defer m.Close()
	if _, err := m.Apply(w.Context()); err != nil {
		w.Fatal(err)
	}
	return fmt.Sprint(m.Preview().Notes)
}

// The file is longer than the part that is read until its header is refused.
func TestImportGoesOnAfterARename(t *testing.T) {
	test(t, func(w *world) {
		file := "key,cents,scan\nacme/1,1,\n" + strings.Repeat("\n", 3<<20) + "acme/2,2,\n"
		w.beginOnly(file, bulk.Options{Kind: kind})
		rename := deployed{message: "InvoiceState", change: func(m *descriptorpb.DescriptorProto) { m.Field[4].Name, m.Field[4].JsonName = new("image"), nil }}
		w.wantTexts(w.applyAfter(rename, file, importer.Options{Kind: kind}), "The interrupted import")
		w.wantCents("acme/2", 2)
	})
}

// The script of a rehearsal has the old name of the method.
func TestImportTakesEachNameOfAMethod(t *testing.T) {
	test(t, func(w *world) {
		w.hostSleepers()
		o := bulk.Options{Kind: promisesv1cajun.CellKind, Call: "Trunk"}
		w.apply("key,number\na,1\n", o)
		for _, o.Call = range []string{"Tree", "Trunk"} {
			w.fails("key,number\na,1\n", o, "nothing was called")
		}
	})
}

func TestRestoreLeavesOutARemovedCollection(t *testing.T) {
	test(t, func(w *world) {
		w.do("acme/1", tenants.Add(1))
		w.apply("key,number,text\nacme/1,1,a\n", bulk.Options{Kind: kind, Rows: "lines"})
		file := w.export(true)
		w.do("acme/1", tenants.Add(1))
		removal := deployed{message: "InvoiceRows", change: func(m *descriptorpb.DescriptorProto) { m.Field = m.Field[1:] }}
		w.wantTexts(w.applyAfter(removal, file, importer.Options{Replace: true, Hidden: true}), "Left out: rows of lines")
		w.wantCents("acme/1", 1)
	})
}
