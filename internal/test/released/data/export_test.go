package data

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/released/travel/testdata/gen/travel/v1/travelv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/placement"
)

// TestExportOfOldBackups exports each kind of a store that only v0.4.0 has used, and reads the file for the present programs.
func TestExportOfOldBackups(t *testing.T) {
	thorough.Slow(t, "it needs etcd")
	target := func(kind string) (exportfile.Target, error) {
		d, err := protoregistry.GlobalFiles.FindDescriptorByName(protoreflect.FullName(kind))
		service, _ := d.(protoreflect.ServiceDescriptor)
		return exportfile.Target{Identity: kind, Service: service, Types: protoregistry.GlobalTypes}, err
	}
	for _, dump := range []string{"v0.4.0/etcd.txt", "v0.4.0/clerks-etcd.txt", "v0.4.0/forum-etcd.txt"} {
		_, client := etcd(t, dump)
		store, items := etcdStore(t, client), make(map[exportfile.Sort]int)
		kinds, err := placement.StoredKinds(t.Context(), store)
		if err != nil {
			t.Fatal(err)
		}
		for _, kind := range kinds {
			file, of := new(bytes.Buffer), &adminv1.Selection{Kinds: []string{kind.Identity}}
			err := export.Write(t.Context(), store, of, export.Options{WithHidden: true, AtOneMoment: true}, file)
			if errors.Is(err, export.ErrEmpty) {
				continue
			}
			var r *exportfile.Reader
			if err == nil {
				r, err = exportfile.NewReader(file, exportfile.Options{Target: target})
			}
			for err == nil {
				var item exportfile.Item
				item, err = r.Next()
				items[item.Sort]++
			}
			if err != io.EOF || r.Summary().MayLack || len(r.Summary().LeftOut) > 0 {
				t.Errorf("%s, %s: the file is not whole: %v", dump, kind.Identity, err)
			}
			if err := export.Write(t.Context(), store, of, export.Options{}, io.Discard); !errors.Is(err, exportfile.ErrUnknownHidden) {
				t.Errorf("%s, %s: the export without hidden fields has the error %v", dump, kind.Identity, err)
			}
		}
		if items[exportfile.Actor] == 0 {
			t.Errorf("%s has no actors", dump)
		}
	}
}

// TestExportOfBackups exports the trips of a release without a node. The store must tell which fields are hidden.
func TestExportOfBackups(t *testing.T) {
	thorough.Slow(t, "it needs etcd")
	released.Each(t, "v0.5.0", func(t *testing.T, r released.Release) {
		_, client := etcd(t, r.Version+"/travel-etcd.txt")
		for _, withHidden := range []bool{false, true} {
			var file strings.Builder
			of := &adminv1.Selection{Kinds: []string{travelv1cajun.TripKind}}
			options := export.Options{WithHidden: withHidden, AtOneMoment: true}
			if err := export.Write(t.Context(), etcdStore(t, client), of, options, &file); err != nil {
				t.Fatal(err)
			}

			hasTraveller := strings.Contains(file.String(), `"Bob"`)
			hasPassport := strings.Contains(file.String(), "P-Bob")
			if !hasTraveller || hasPassport != withHidden {
				t.Errorf("with hidden fields: %t; the export has the traveller: %t, and the passport: %t", withHidden, hasTraveller, hasPassport)
			}
		}
	})
}
