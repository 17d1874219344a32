//go:build slow

package bulk_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	boxesv1 "github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1/boxesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file reads an export after deployments that have changed the proto file.

type protoFile struct {
	*descriptorpb.FileDescriptorProto
}

func (f protoFile) message(name string) *descriptorpb.DescriptorProto {
	return f.MessageType[slices.IndexFunc(f.MessageType, func(m *descriptorpb.DescriptorProto) bool { return m.GetName() == name })]
}

func (f protoFile) method(name string) *descriptorpb.MethodDescriptorProto {
	methods := f.Service[0].Method
	return methods[slices.IndexFunc(methods, func(m *descriptorpb.MethodDescriptorProto) bool { return m.GetName() == name })]
}

func (f protoFile) setAliases(method string, aliases ...string) {
	proto.GetExtension(f.method(method).GetOptions(), cajunv1.E_Method).(*cajunv1.Method).Aliases = aliases
}

type deployment func(protoFile)

// clusterOf returns the ID of the cluster that has made an export.
func clusterOf(file string) string {
	return harness.Must(exportfile.NewReader(strings.NewReader(file), exportfile.Options{Target: boxTarget})).Header().Cluster
}

// readOwnExport is read in the cluster that has made the export.
func readOwnExport(file string, o exportfile.Options) ([]exportfile.Item, exportfile.Summary, error) {
	o.Cluster = clusterOf(file)
	return readExport(file, o)
}

// asOfV050 returns a file without the ID of its cluster.
func asOfV050(file string) string {
	return strings.Replace(file, `,"cluster":"`+clusterOf(file)+`"`, "", 1)
}

// wantRefusedElsewhere reads a file in another cluster, and where its cluster is unknown.
func wantRefusedElsewhere(t *testing.T, file string, o exportfile.Options, text string) {
	t.Helper()
	for _, o.Cluster = range []string{"other", ""} {
		for _, file := range []string{file, asOfV050(file)} {
			_, _, err := readExport(file, o)
			harness.WantError(t, err, text)
		}
	}
}

// afterDeployments returns the options for a cluster that has run the program of the boxes, and then made some deployments.
func afterDeployments(deployments ...deployment) exportfile.Options {
	file := protoFile{protodesc.ToFileDescriptorProto(boxesv1.File_boxes_v1_boxes_proto)}
	target := exportfile.Target{Identity: boxesv1cajun.BoxKind, Home: "tenant", Schemas: make(declared.Lineage)}
	for _, deploy := range append([]deployment{func(protoFile) {}}, deployments...) {
		file = protoFile{proto.CloneOf(file.FileDescriptorProto)}
		deploy(file)
		d := harness.Must(protodesc.NewFile(file.FileDescriptorProto, protoregistry.GlobalFiles))
		files := new(protoregistry.Files)
		harness.Must(0, files.RegisterFile(d))
		target.Service, target.Types = d.Services().Get(0), dynamicpb.NewTypes(files)
		target.Schemas.Add(harness.Must(declared.Of(target.Service, target.Types)))
	}

	target.MethodIdentities = make(map[string]string)
	services := target.Schemas.Services()
	for _, m := range services[len(services)-1].GetMethods() {
		for _, name := range m.GetNames() {
			target.MethodIdentities[name] = m.Names[0]
		}
	}
	return exportfile.Options{Target: func(string) (exportfile.Target, error) { return target, nil }}
}

func renameTell(f protoFile) {
	f.setAliases("Tell", "Tell")
	f.method("Tell").Name = new("Say")
}

func removeAlias(f protoFile) { f.setAliases("Say") }

func TestDeploymentsKeepEachItem(t *testing.T) {
	file, _ := smallFiles(t)
	want, _, _ := readExport(file, exportfile.Options{})
	renameCount := func(f protoFile) {
		f.message("BoxState").Field[0].Name, f.message("BoxState").Field[0].JsonName = new("total"), nil
	}
	removeCount := func(f protoFile) { f.message("BoxState").Field = f.message("BoxState").Field[1:] }
	addCount := func(f protoFile) {
		m := f.message("BoxState")
		m.Field = append(m.Field, &descriptorpb.FieldDescriptorProto{Name: new("count"), Number: new(int32(20)),
			Type: descriptorpb.FieldDescriptorProto_TYPE_INT64.Enum()})
	}
	for name, c := range map[string]struct {
		deployments []deployment
		unserved    []string
	}{
		"removed alias":            {deployments: []deployment{renameTell, removeAlias}},
		"name of a renamed field":  {deployments: []deployment{renameCount, addCount}},
		"name of a removed field":  {deployments: []deployment{removeCount, addCount}},
		"removed value of an enum": {deployments: []deployment{func(f protoFile) { e := f.message("BoxState").EnumType[0]; e.Value = e.Value[:1] }}},
		"removed methods": {[]deployment{func(f protoFile) { f.Service[0].Method = f.Service[0].Method[:1] }},
			[]string{"Box.Tell", "Box.Work", "Box.Flow"}},
	} {
		t.Run(name, func(t *testing.T) {
			got, summary, err := readOwnExport(file, afterDeployments(c.deployments...))
			if err != nil || len(got) != len(want) || len(summary.Undeclared) > 0 || len(summary.Unserved) != len(c.unserved) {
				t.Fatalf("the file gives %d of %d items, %+v and the error %v", len(got), len(want), summary, err)
			}
			wantNotes(t, summary.Unserved, c.unserved...)
			if len(c.unserved) > 0 {
				wantRefusedElsewhere(t, file, afterDeployments(c.deployments...), "has no method")
			}
			for i, item := range got {
				// The order of the fields may differ, because unknown ones come last.
				if proto.Size(item.Row) != proto.Size(want[i].Row) || len(item.State) != len(want[i].State) {
					t.Errorf("line %d has changed", item.Line)
				}
			}
		})
	}
}

func TestWhatHasNoPlaceIsNamed(t *testing.T) {
	file, _ := smallFiles(t)
	renumber := func(f protoFile) { f.message("Order").Field[1].Number = new(int32(9)) }
	otherRequest := afterDeployments(renumber)
	target := harness.Must(otherRequest.Target(""))
	for part, schemas := range target.Schemas { // a node forgets the earlier requests if nothing is stored for their method
		target.Schemas[part] = schemas[len(schemas)-1:]
	}
	reuseTell := func(f protoFile) {
		other := proto.CloneOf(f.method("Say"))
		other.Name = new("Tell")
		f.Service[0].Method = append(f.Service[0].Method, other)
	}
	removeState := func(f protoFile) {
		options := proto.GetExtension(f.Service[0].GetOptions(), cajunv1.E_Actor).(*cajunv1.Actor)
		options.State = ""
		options.Rows = ""
		options.History = false
	}

	for name, c := range map[string]struct {
		options exportfile.Options
		isGone  func(exportfile.Item) bool
		notes   []string
	}{
		"other request": {otherRequest, func(i exportfile.Item) bool { return i.Task.GetMessage() != nil || i.Sort == exportfile.Step },
			[]string{"timers for Tell", "processes for Flow", "elements of queues for Work", "under the old number"}},
		"name of a renamed method": {afterDeployments(renameTell, removeAlias, reuseTell),
			func(i exportfile.Item) bool { return i.Task.GetMessage().GetMethod() == "Tell" }, []string{"timers for Tell"}},
		"removed state": {afterDeployments(removeState), func(i exportfile.Item) bool { return len(i.State) > 0 || i.Sort == exportfile.Row },
			[]string{"states of boxes.v1.Box", "rows of log"}},
	} {
		t.Run(name, func(t *testing.T) {
			got, summary, err := readOwnExport(file, c.options)
			if err != nil || slices.ContainsFunc(got, c.isGone) || len(summary.LeftOut) > 0 {
				t.Fatalf("the file gives an item without a place, or the notes %v, or the error %v", summary.LeftOut, err)
			}
			wantNotes(t, summary.Undeclared, c.notes...)
			wantRefusedElsewhere(t, file, c.options, "the import would lose")
		})
	}
}

func TestRowsWithoutACollection(t *testing.T) {
	file, _ := smallFiles(t)
	o := afterDeployments(func(f protoFile) { f.message("BoxRows").Field = f.message("BoxRows").Field[1:] })
	o.Cluster = "other"
	_, _, err := readExport(file, o)
	harness.WantError(t, err, "would lose rows of log")

	_, summary, err := readExport(asOfV050(file), o)
	if err != nil {
		t.Fatal(err)
	}
	wantNotes(t, summary.Undeclared, "rows of log")
}

func TestDroppedKindIsLeftOut(t *testing.T) {
	file, _ := smallFiles(t)
	want, _, _ := readExport(file, exportfile.Options{})
	noKind := func(string) (exportfile.Target, error) { return exportfile.Target{}, exportfile.ErrNoKind }
	_, _, err := readOwnExport(file, exportfile.Options{Target: noKind})
	harness.WantError(t, err, "lacks the kind")

	// The home gets the same actors once more, as those of another kind.
	lines := slices.Collect(strings.Lines(file))
	body := strings.Join(lines[1:len(lines)-1], "")
	end := fmt.Sprintf(`{"type":"end","actors":4,"lines":%d}`, 2*len(lines)-3)
	both := lines[0] + strings.ReplaceAll(body, `"boxes.v1.Box"`, `"boxes.v1.Bag"`) + body + end
	o := exportfile.Options{Target: func(kind string) (exportfile.Target, error) {
		if kind == "boxes.v1.Bag" {
			return noKind(kind)
		}
		return boxTarget(kind)
	}}
	wantRefusedElsewhere(t, both, o, "lacks the kind")

	got, summary, err := readOwnExport(both, o)
	if err != nil || len(got) != len(want) {
		t.Fatalf("the file gives %d of %d items, and the error %v", len(got), len(want), err)
	}
	wantNotes(t, summary.Undeclared, "actors of boxes.v1.Bag")
}
