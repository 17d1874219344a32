package tablefile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/column"
)

// maxName is the most bytes of a name that can stand for a field.
const maxName = 256

// fold returns a name without what people write in different ways: letter case, spaces and punctuation.
func fold(name string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, name)
}

type path []protoreflect.FieldDescriptor

func (p path) String() string {
	var parts []string
	for _, f := range p {
		parts = append(parts, string(f.Name()))
	}
	return strings.Join(parts, ".")
}

// hasParts reports whether columns can name the fields in a field.
func hasParts(f protoreflect.FieldDescriptor) bool {
	return column.IsJSON(f) && f.Cardinality() != protoreflect.Repeated && !hasOwnJSON(f.Message())
}

// findPaths returns all fields that a name can mean. An exact name means only one.
func findPaths(m protoreflect.MessageDescriptor, name string) []path {
	if len(name) > maxName {
		return nil
	}
	var exact path
	in := m
	for part := range strings.SplitSeq(name, ".") {
		var f protoreflect.FieldDescriptor
		if in != nil {
			f = cmp.Or(in.Fields().ByName(protoreflect.Name(part)), in.Fields().ByJSONName(part))
		}
		if f == nil {
			return findFolded(m, fold(name))
		}
		exact = append(exact, f)
		in = nil
		if hasParts(f) {
			in = f.Message()
		}
	}
	return []path{exact}
}

func findFolded(m protoreflect.MessageDescriptor, name string) (all []path) {
	for _, f := range column.AllFields(m) {
		switch rest, ok := strings.CutPrefix(name, fold(string(f.Name()))); {
		case !ok || rest == name || len(all) > 1:
		case rest == "":
			all = append(all, path{f})
		case hasParts(f):
			for _, inner := range findFolded(f.Message(), rest) {
				all = append(all, append(path{f}, inner...))
			}
		}
	}
	return all
}

// binding says what a column is for.
type binding struct {
	name string
	// number counts from 1, and is 0 in JSON Lines.
	number int
	path   path
	hidden protoreflect.FullName
	// keyPart counts from 1.
	keyPart           int
	isHome, isIgnored bool
	// isOld is true if the column has the value that its field must have before the import.
	isOld bool
	// isQuotable is true if errors may have the values of the column, because none can be hidden.
	isQuotable bool
	// isEmptyObject is true for {} in JSON Lines, which names no field.
	isEmptyObject bool
	marks         marks
	// value is that of the present record, if the field has only one.
	value scalar
}

func (b *binding) isUsed() bool { return b.path != nil || b.keyPart > 0 || b.isHome }

func (b *binding) fault(value string, reason error) *Error {
	e := fault(0, "%v", reason)
	e.Column = b.number
	e.Name = b.name
	if b.isQuotable {
		e.Value = fmt.Sprintf("%.60s", value)
	}
	return e
}

// names binds columns as the options say.
type names struct {
	target Target
	// key has the columns of the key. hasOwnKey is true if the user has named them.
	key       []string
	hasOwnKey bool
	ignored   []string
	mapped    []mapping
}

type mapping struct {
	column string
	path   path
	// isOld is true if the field is written as old:FIELD.
	isOld bool
}

func newNames(target Target, options Options) (names, error) {
	n := names{target: target, key: options.Key, hasOwnKey: len(options.Key) > 0, ignored: options.Ignore}
	if !n.hasOwnKey {
		n.key = []string{column.Key(target.Message)}
	}
	for _, pair := range options.Columns {
		at := strings.LastIndexByte(pair, '=')
		field, isOld := strings.CutPrefix(pair[at+1:], oldPrefix)
		paths := findPaths(target.Message, field)
		if at <= 0 || len(paths) != 1 {
			return n, fmt.Errorf("--column %.60q is not COLUMN=FIELD with one of the fields %s", pair, fieldList(target.Message))
		}
		n.mapped = append(n.mapped, mapping{pair[:at], paths[0], isOld})
	}
	return n, nil
}

func fieldList(m protoreflect.MessageDescriptor) string {
	var all []string
	for _, f := range column.AllFields(m) {
		all = append(all, string(f.Name()))
	}
	if len(all) > 20 {
		all = append(all[:20], "...")
	}
	return strings.Join(all, ", ")
}

// is reports whether the name in an option means the column. Two fields whose names only differ in their form stay apart, and so do
// old:cents and old_cents.
func (n *names) is(b *binding, name string) bool {
	if strings.HasPrefix(name, "#") {
		return name == b.name || name == fmt.Sprint("#", b.number)
	}

	asked, asksOld := strings.CutPrefix(name, oldPrefix)
	own, hasPrefix := strings.CutPrefix(b.name, oldPrefix)
	fields := n.target.Message.Fields()
	switch {
	case asksOld != hasPrefix:
		return false
	case fields.ByName(protoreflect.Name(own)) != nil && fields.ByName(protoreflect.Name(asked)) != nil:
		return asked == own
	}
	return asked == own || (fold(asked) != "" && fold(asked) == fold(own))
}

// bind returns the binding of a column, also together with an error.
func (n *names) bind(name string, number int) (*binding, error) {
	b := &binding{name: strings.Clone(strings.TrimSpace(name)), number: number}
	means := func(name string) bool { return n.is(b, name) }
	b.keyPart = slices.IndexFunc(n.key, means) + 1
	field, isOld := strings.CutPrefix(b.name, oldPrefix)
	b.isOld = isOld
	paths := findPaths(n.target.Message, field)
	if i := slices.IndexFunc(n.mapped, func(m mapping) bool { return means(m.column) }); i >= 0 {
		paths, b.isOld = []path{n.mapped[i].path}, n.mapped[i].isOld
		if b.keyPart == 0 && n.hasOwnKey && !b.isOld {
			b.keyPart = slices.Index(n.key, paths[0].String()) + 1
		}
	}
	if len(paths) > 0 && !n.hasOwnKey {
		b.keyPart = 0
	}
	b.isIgnored = slices.ContainsFunc(n.ignored, means)
	switch {
	case b.isIgnored:
		if !n.hasOwnKey || (slices.Contains(n.ignored, fmt.Sprint("#", number)) && !slices.Contains(n.key, fmt.Sprint("#", number))) {
			b.keyPart = 0
		}
	case len(paths) > 1 && b.isOld:
		return b, fmt.Errorf("the name fits the fields %v and %v: write it as %s%[1]v or %[3]s%[2]v", paths[0], paths[1], oldPrefix)
	case len(paths) > 1:
		return b, fmt.Errorf("the name fits the fields %v and %v: choose one with --column %q", paths[0], paths[1], b.name+"="+paths[0].String())
	case len(paths) == 1:
		b.path = paths[0]
		if i := slices.IndexFunc(b.path, column.IsHidden); i >= 0 {
			b.hidden = b.path[i].FullName()
		}
	case b.keyPart > 0, b.name == "" && number > 0:
	case means(column.Home(n.target.Message)):
		b.isHome = true
	case len(b.name) > maxName:
		return b, fmt.Errorf("the name has more than %d bytes, with those of the objects around it: shorten it, or name its field with --column", maxName)
	case n.looksOld(b.name): // --ignore would drop a condition
		return b, fmt.Errorf("%s has no such field: name a column with old values exactly %sFIELD, with one of %s", n.target.Message.Name(), oldPrefix,
			fieldList(n.target.Message))
	default:
		return b, fmt.Errorf("%s has no such field: add --ignore %.60q, or --column %.60q with one of %s", n.target.Message.Name(), b.name, b.name+"=FIELD",
			fieldList(n.target.Message))
	}
	b.isQuotable = n.isQuotable(b)
	return b, nil
}

// isQuotable reports whether a column has no hidden values. Nothing tells what a column without a field has.
func (n *names) isQuotable(b *binding) bool {
	if b.path == nil {
		return b.isUsed()
	}
	if rows := n.target.Rows; b.hidden != "" || (rows != nil && rows.Field != nil && column.IsHidden(rows.Field)) {
		return false
	}
	f := b.path[len(b.path)-1]
	return f.Message() == nil || !column.IsJSON(f)
}

// layout has the columns of a header, or of a line of JSON. key, home and rowKey are positions in columns. home can be -1.
type layout struct {
	columns     []*binding
	key, rowKey []int
	home        int
	nodes       []*node
	oldNodes    []*node
	fields      *Fields
	hidden      protoreflect.FullName
}

// node is a field with a column, or a message with some of them.
type node struct {
	*field
	column   *binding
	at       int
	children []*node
	// isSet is true if the field has a value in the present record.
	isSet bool
}

// newLayout returns the layout, or the faults of the columns without their line.
func (r *Reader) newLayout(columns []*binding) (l *layout, faults []*Error) {
	l = &layout{columns: columns, home: -1, fields: new(Fields)}
	twice := func(b, other *binding) {
		hint := fmt.Sprintf("--ignore %.60q", b.name)
		if b.number > 0 {
			hint = fmt.Sprintf("--ignore '#%d'", b.number)
		}
		if strings.HasPrefix(b.name, oldPrefix) || strings.HasPrefix(other.name, oldPrefix) {
			hint = "--column COLUMN=old:FIELD for the one with the old values"
		}
		faults = append(faults, b.fault("", fmt.Errorf("the column %.60q has the same field or key: remove one of them, or add %s", other.name, hint)))
	}
	for at, b := range columns {
		if b.isHome {
			l.home = at
		}
		if b.path != nil && !b.isOld {
			if other := r.addNode(&l.nodes, b.path, b, at); other != nil {
				twice(b, other)
			}
		}
	}
	for i, name := range r.names.key {
		at := slices.IndexFunc(columns, func(b *binding) bool { return b.keyPart == i+1 })
		if at < 0 {
			if r.names.hasOwnKey || r.target.Actor == "" {
				faults = append(faults, fault(0, "there is no column %.60q: name the column with the keys of the actors with --key", name))
			}
			continue
		}
		l.key = append(l.key, at)
		for _, b := range columns[at+1:] {
			if b.keyPart == i+1 && (b.path == nil || !slices.Equal(b.path, columns[at].path)) {
				twice(b, columns[at])
			}
		}
	}
	if r.target.Rows != nil {
		for _, f := range r.target.Rows.Key {
			at := slices.IndexFunc(columns, func(b *binding) bool { return len(b.path) == 1 && !b.isOld && b.path[0].Number() == f.Number() })
			l.rowKey = append(l.rowKey, at)
			if at < 0 {
				faults = append(faults, fault(0, "there is no column for %s, which is in the key of a row: add it, or name it with --column COLUMN=%[1]s", f.Name()))
			}
		}
	}
	faults = append(faults, r.addOld(l)...)
	l.describe(l.nodes)
	l.fields.Encoded, _ = proto.Marshal(&statev1.Patch{Fields: l.fields.Paths}) // numbers always have an encoding
	return l, faults
}

// addNode adds a column, or returns another one that has the same field or a part of it.
func (r *Reader) addNode(nodes *[]*node, p path, b *binding, at int) (other *binding) {
	i, found := slices.BinarySearchFunc(*nodes, p[0].Number(), func(n *node, number protoreflect.FieldNumber) int { return cmp.Compare(n.number, number) })
	if !found {
		*nodes = slices.Insert(*nodes, i, &node{field: r.fieldOf(p[0]), column: b, at: at})
	}
	switch n := (*nodes)[i]; {
	case found && (len(p) == 1 || n.children == nil):
		return n.column
	case len(p) > 1:
		return r.addNode(&n.children, p[1:], b, at)
	}
	return nil
}

func (l *layout) describe(nodes []*node) {
	for _, n := range nodes {
		l.describe(n.children)
		if n.children != nil || n.column.isEmptyObject {
			continue
		}
		numbers := new(statev1.FieldPath)
		for _, f := range n.column.path {
			numbers.Numbers = append(numbers.Numbers, int32(f.Number()))
		}
		l.fields.Paths, l.fields.Names = append(l.fields.Paths, numbers), append(l.fields.Names, n.column.path.String())
		l.hidden = cmp.Or(n.column.hidden, l.hidden)
	}
}

// joinFaults returns the first faults of a line as one error, or nil.
func joinFaults(line int, faults []*Error) error {
	var all []error
	for _, e := range faults[:min(len(faults), 20)] {
		e.Line, all = line, append(all, e)
	}
	return errors.Join(all...)
}
