package tablefile

import (
	"cmp"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// field has the facts about a field that each value needs.
type field struct {
	protoreflect.FieldDescriptor
	number protoreflect.FieldNumber
	// scalar is the field itself, the one in its wrapper, or nil if a value is a message with fields. kind is that of scalar.
	scalar                               protoreflect.FieldDescriptor
	kind                                 protoreflect.Kind
	isList, isWrapped, isTime, keepsZero bool
	oneof                                protoreflect.OneofDescriptor
	// enum has the numbers for each folded name.
	enum map[string][]protoreflect.EnumNumber
	// latest is the latest value of a field that is no list. A message that contains its own type has several.
	latest scalar
}

// scalar is a value. Times have their seconds in bits.
type scalar struct {
	bits  uint64
	nanos int32
	text  string
	isSet bool
}

func (f *field) isText() bool {
	return !f.isList && (f.kind == protoreflect.StringKind || f.kind == protoreflect.BytesKind)
}

func (f *field) mayBeText() bool { return f.isText() || f.isList || f.scalar == nil }

func (f *field) open(out []byte) []byte {
	if f.Kind() == protoreflect.GroupKind {
		return protowire.AppendTag(out, f.number, protowire.StartGroupType)
	}
	return protowire.AppendTag(out, f.number, protowire.BytesType)
}

// close ends the message that begins at a position.
func (f *field) close(out []byte, start int) []byte {
	if f.Kind() == protoreflect.GroupKind {
		return protowire.AppendTag(out, f.number, protowire.EndGroupType)
	}
	return insertSize(out, start)
}

func insertSize(out []byte, start int) []byte {
	var size [10]byte
	return slices.Insert(out, start, protowire.AppendVarint(size[:0], uint64(len(out)-start))...)
}

// encoder turns cells into the wire format of protobuf.
type encoder struct {
	options Options
	types   column.Types
	zone    *time.Location
	// decimal is the mark that the user has named, or 0. trustsPoint is true for the formats of programs, in which 1.234 is a fraction.
	decimal                  byte
	trustsPoint, isJSONLines bool
	fields                   map[protoreflect.FieldDescriptor]*field
	guarded, exponent        *regexp.Regexp
	// doubtful has the columns with a number such as 1.234.
	doubtful []*marks

	// These describe the present record and value.
	lineNumber, depth int
	column            *binding
	hidden            protoreflect.FullName
}

func newEncoder(o Options, types column.Types) (e encoder, err error) {
	o.Exact, o.Dates = o.Exact || o.Unescape, strings.ToLower(o.Dates)
	e = encoder{options: o, types: types, fields: make(map[protoreflect.FieldDescriptor]*field),
		guarded:  regexp.MustCompile(`((?:^|[;\t\r\n])[\pZ\pC"]*)'([=+\-@＝＋－＠])`), // see forSpreadsheets in internal/admin/table
		exponent: regexp.MustCompile(`^-?\d([.,]\d+)?[eE]\+\d\d+$`)}
	switch o.Decimal {
	case "":
	case "point", ".":
		e.decimal = '.'
	case "comma", ",":
		e.decimal = ','
	default:
		return e, fmt.Errorf("--decimal %.40q is unknown: use point or comma", o.Decimal)
	}
	if o.Dates != "" && o.Dates != "dmy" && o.Dates != "mdy" {
		return e, fmt.Errorf("--dates %.40q is unknown: use dmy or mdy", o.Dates)
	}
	if o.Unix != "" && !slices.Contains(unixUnits(), o.Unix) {
		return e, fmt.Errorf("--unix %.40q is unknown: use s, ms, us or ns", o.Unix)
	}
	if o.Zone != "" {
		e.zone, err = parseZone(o.Zone)
	}
	return e, err
}

func (e *encoder) fieldOf(d protoreflect.FieldDescriptor) *field {
	if f := e.fields[d]; f != nil {
		return f
	}
	name := column.MessageName(d)
	inner := column.Wrapped(d)
	f := &field{FieldDescriptor: d, number: d.Number(), isList: d.IsList(), isWrapped: inner != nil, isTime: name == column.Timestamp,
		keepsZero: d.HasPresence(), oneof: d.ContainingOneof()}
	if name == "" || f.isTime || name == column.Duration || f.isWrapped {
		f.scalar = cmp.Or(inner, d)
		f.kind = f.scalar.Kind()
	}
	if d.Enum() != nil {
		f.enum = enumNames(d.Enum())
	}
	e.fields[d] = f
	return f
}

// appendNodes appends the columns of one message. It creates no message whose columns are all null.
func (e *encoder) appendNodes(out []byte, nodes []*node, cells []cell) (_ []byte, problem *Error) {
	set := make([]*field, 0, 8)
	for _, n := range nodes {
		var err error
		before := len(out)
		wasHidden := e.hidden
		if n.children == nil {
			e.column = n.column
			e.depth = 0
			e.hidden = ""
			out, err = e.appendField(out, n.field, cells[n.at])
			e.hidden = cmp.Or(wasHidden, e.hidden)
			n.column.value = n.latest
		} else {
			out = n.open(out)
			start := len(out)
			out, problem = e.appendNodes(out, n.children, cells)
			if problem != nil {
				return nil, problem
			}
			if len(out) == start && !hasZero(n.children) {
				out = out[:before]
			} else {
				out = n.close(out, start)
			}
		}
		n.isSet = len(out) > before || (n.children == nil && n.latest.isSet)
		if err == nil && n.oneof != nil && len(out) > before {
			set, err = choose(set, n.field)
		}
		if err != nil && n.children != nil {
			return nil, n.column.fault("", err)
		} else if err != nil {
			return nil, n.column.fault(cells[n.at].text, err)
		}
	}
	return out, nil
}

// hasZero reports whether one of the columns has had a value that needs no bytes.
func hasZero(nodes []*node) bool {
	return slices.ContainsFunc(nodes, func(n *node) bool { return n.isSet })
}

// choose adds a member of a oneof to those that have values.
func choose(set []*field, f *field) ([]*field, error) {
	for _, other := range set {
		if other.oneof == f.oneof {
			return nil, fmt.Errorf("only one of the fields %s and %s can have a value: leave the other one empty", other.Name(), f.Name())
		}
	}
	return append(set, f), nil
}

func (e *encoder) appendField(out []byte, f *field, c cell) (_ []byte, err error) {
	f.latest.isSet = false
	switch {
	case f.scalar != nil && !f.isList:
		return e.appendScalar(out, f, c, f.keepsZero)
	case c.form == null, isBlank(c.text), c.form == asJSON && c.text == "null" && e.depth == 0:
		return out, nil
	case c.form != asJSON:
		c.text, err = e.unguard(c.text)
		if err != nil {
			return nil, err
		}
	}
	return e.appendComposite(out, f, c)
}

// appendScalar appends one value with its tag, or nothing for null.
func (e *encoder) appendScalar(out []byte, f *field, c cell, keepsZero bool) ([]byte, error) {
	v, err := e.parse(f, c)
	if !f.isList {
		f.latest = v
	}
	isZero := v.bits == 0 && v.text == ""
	if err != nil || !v.isSet || (isZero && !keepsZero) {
		return out, err
	}
	if !f.isWrapped && f.kind != protoreflect.MessageKind {
		return appendValue(out, f.number, f.kind, v), nil
	}
	out = f.open(out)
	start := len(out)
	if !isZero {
		out = appendValue(out, 1, f.kind, v)
	}
	if v.nanos != 0 {
		out = appendValue(out, 2, protoreflect.Int32Kind, scalar{bits: uint64(v.nanos)})
	}
	return f.close(out, start), nil
}

func appendValue(out []byte, number protoreflect.FieldNumber, kind protoreflect.Kind, v scalar) []byte {
	switch kind {
	case protoreflect.StringKind, protoreflect.BytesKind:
		return protowire.AppendString(protowire.AppendTag(out, number, protowire.BytesType), v.text)
	case protoreflect.DoubleKind, protoreflect.Fixed64Kind, protoreflect.Sfixed64Kind:
		return protowire.AppendFixed64(protowire.AppendTag(out, number, protowire.Fixed64Type), v.bits)
	case protoreflect.FloatKind, protoreflect.Fixed32Kind, protoreflect.Sfixed32Kind:
		return protowire.AppendFixed32(protowire.AppendTag(out, number, protowire.Fixed32Type), uint32(v.bits))
	case protoreflect.Sint32Kind, protoreflect.Sint64Kind:
		v.bits = protowire.EncodeZigZag(int64(v.bits))
	}
	return protowire.AppendVarint(protowire.AppendTag(out, number, protowire.VarintType), v.bits)
}

// parse returns the value of a cell for a field with one value.
func (e *encoder) parse(f *field, c cell) (v scalar, err error) {
	if f.kind == protoreflect.StringKind {
		v.text, v.isSet, err = e.textOf(c)
		return v, err
	}
	c = unwrapMongo(c, false)
	text, isLiteral := c.text, c.form == asJSON && c.text[0] != '"'
	if c.form == asJSON && !isLiteral {
		text, err = jsonString(text)
		if err != nil {
			return v, err
		}
	}
	text = strings.TrimSpace(text)
	if len(text) > 1 && text[0] == '\'' { // a spreadsheet takes the rest as a text
		text = text[1:]
	} else if len(text) > 3 && text[:2] == `="` && text[len(text)-1] == '"' {
		text = text[2 : len(text)-1]
	}
	switch {
	case f.enum != nil && isLiteral && text == "null" && f.Enum().FullName() == "google.protobuf.NullValue":
	case c.form == null, isLiteral && text == "null", c.form == asJSON && e.options.isNull(text):
		return v, nil
	case text == "":
		return scalar{isSet: f.kind == protoreflect.BytesKind && c.form != bare}, nil
	case f.kind == protoreflect.BytesKind:
		v.text, err = e.parseBytes(text, isLiteral)
	case f.kind == protoreflect.BoolKind:
		v.bits, err = parseBool(text)
	case f.enum != nil:
		v.bits, err = e.parseEnum(f, text)
	case f.isTime:
		v, err = e.parseTime(text)
	case f.kind == protoreflect.MessageKind:
		v, err = parseDuration(text, isLiteral && !e.isJSONLines)
	default:
		v.bits, err = e.parseNumber(f.kind, text, isLiteral)
	}

	switch {
	case err == nil:
		v.isSet = true
	case e.options.isNull(text): // quotes or spaces cannot make a value of it
		return scalar{}, nil
	case looksNull(text) && !errors.Is(err, errNaN):
		err = fmt.Errorf("if this stands for no value, add --null '%s'", text)
	}
	return v, err
}

func looksNull(text string) bool {
	return slices.Contains([]string{"NULL", "null", `\N`, "NA", "N/A", "n/a", "#N/A", "None", "NaN", "nan", "NaT", "-",
		"0000-00-00", "0000-00-00 00:00:00"}, text)
}

// textOf returns the text of a cell. It refuses texts that a spreadsheet or a database has probably changed.
func (e *encoder) textOf(c cell) (text string, isSet bool, err error) {
	c = unwrapMongo(c, true)
	text = c.text
	switch {
	case c.form == null, c.form == bare && text == "", c.form == asJSON && text == "null":
		return "", false, nil
	case c.form != asJSON:
		text, err = e.unguard(text)
	case text[0] == '"':
		text, err = jsonString(text)
		if e.isJSONLines || err != nil {
			return text, !e.options.isNull(text), err
		}
	case strings.Trim(text, "-0123456789") != "":
		return "", false, errors.New("the value is neither a text nor a whole number: write it in quotes")
	}
	switch hasZero := strings.Contains(text, `\000`); {
	case err != nil:
	case hasZero && e.options.Unescape:
		text = strings.ReplaceAll(text, `\000`, "\x00")
	case e.options.Exact:
	case hasZero:
		err = errors.New(`cajun and its views write a zero byte as \000: add --unescape if the file is from them, or else --exact`)
	case c.form == bare && (text == "NULL" || text == "null" || text == `\N` || text == "#N/A" || text == "NaN"):
		err = fmt.Errorf("if this stands for no value, add --null '%s', or else --exact", text)
	case c.form != asJSON && len(text) > 3 && text[:2] == `="` && text[len(text)-1] == '"':
		err = errors.New("the value is a formula of a spreadsheet: write only its text, or add --exact if it is one")
	case c.form != asJSON && len(text) > 4 && len(text) < 24 && strings.IndexByte(text, '+') > 0 && e.exponent.MatchString(text):
		err = errors.New(lostDigits + ", or add --exact if this text is meant")
	}
	return text, true, err
}

const lostDigits = "a spreadsheet writes a long number like this, and loses digits: load the original file into it again with this column as text"

// unguard removes the apostrophes that keep a spreadsheet from running or changing a text. Nothing in a file tells them from those of the text itself.
func (e *encoder) unguard(text string) (string, error) {
	if strings.IndexByte(text, '\'') < 0 || e.isJSONLines || (e.options.Exact && !e.options.Unescape) {
		return text, nil
	}

	guardsDigits := text[0] == '\'' && column.LosesDigits(text)
	switch {
	case !guardsDigits && !e.guarded.MatchString(text):
		return text, nil
	case e.options.Unescape && guardsDigits:
		return text[1:], nil
	case e.options.Unescape:
		return e.guarded.ReplaceAllString(text, "$1$2"), nil
	}
	return "", errors.New("cajun writes such an apostrophe for spreadsheets: add --unescape to remove it, or --exact if it is a part of the text")
}

// keyText returns a part of the key of an actor.
func (e *encoder) keyText(c cell) (string, error) {
	text, _, err := e.textOf(c)
	switch {
	case err != nil:
	case text == "" || (e.options.isNull(text) && c.form == asJSON):
		err = errors.New("the key is empty: fill it, or add --skip-line with this line if it is a total or a note")
	case c.form == bare && !e.options.Exact && strings.TrimSpace(text) != text:
		err = errors.New("the key has spaces around it: remove them, or add --exact if they are a part of it")
	}
	return text, err
}

// buildRowKey encodes the key of the row that appendNodes has just encoded.
func (r *Reader) buildRowKey(l *layout, cells []cell) *Error {
	key := r.record.RowKey[:0]
	for i, at := range l.rowKey {
		f := r.fieldOf(l.columns[at].path[0])
		switch v, c := l.columns[at].value, cells[at]; {
		case !v.isSet:
			return l.columns[at].fault("", fmt.Errorf("%s is in the key of a row, so it needs a value", r.target.Rows.Key[i].Name()))
		case f.kind == protoreflect.StringKind && c.form == bare && !r.options.Exact && strings.TrimSpace(v.text) != v.text:
			return l.columns[at].fault(c.text, errors.New("the key of the row has spaces around it: remove them, or add --exact if they are a part of it"))
		case f.kind == protoreflect.StringKind && r.in.containsMark(v.text):
			return l.columns[at].fault(c.text, errMarkedKey)
		case f.isText():
			key = append(key, rowspec.Encode(v.text)...)
		case f.isTime:
			key = append(key, rowspec.Encode(time.Unix(int64(v.bits), int64(v.nanos)))...)
		case f.kind == protoreflect.Uint64Kind || f.kind == protoreflect.Fixed64Kind:
			key = append(key, rowspec.Encode(v.bits)...)
		default:
			key = append(key, rowspec.Encode(int64(v.bits))...)
		}
	}
	r.record.RowKey = key
	if len(key) > MaxKey {
		return fault(0, "the key of the row has more than %d bytes: take a hash of long texts", MaxKey)
	}
	return nil
}

func parseBool(text string) (uint64, error) {
	switch strings.ToLower(text) {
	case "true", "t", "1", "yes", "y", "on", "wahr", "ja", "vrai", "oui", "verdadero":
		return 1, nil
	case "false", "f", "0", "no", "n", "off", "falsch", "nein", "faux", "non", "falso":
		return 0, nil
	}
	return 0, errors.New("the value is neither true nor false: write one of these")
}

func (e *encoder) parseBytes(text string, isLiteral bool) (string, error) {
	if digits, ok := strings.CutPrefix(text, `\x`); ok {
		if value, err := hex.DecodeString(digits); err == nil {
			return string(value), nil
		}
	}
	digits := strings.TrimPrefix(text, "0x")
	if !e.options.Exact && strings.ContainsAny(digits, "0123456789") &&
		(strings.Trim(digits, "0123456789abcdef-") == "" || strings.Trim(digits, "0123456789ABCDEF-") == "") {
		return "", errors.New(`the bytes look like hexadecimal digits: write only the digits behind \x, or add --exact if they are base64`)
	}
	for _, encoding := range []*base64.Encoding{base64.StdEncoding, base64.RawStdEncoding, base64.URLEncoding, base64.RawURLEncoding} {
		if value, err := encoding.Strict().DecodeString(text); err == nil && !isLiteral {
			return string(value), nil
		}
	}
	return "", errors.New(`the value is no bytes: write them as base64, or like \x01ff`)
}

// enumNames returns the values by their folded names, with and without the prefix of the enum.
func enumNames(d protoreflect.EnumDescriptor) map[string][]protoreflect.EnumNumber {
	values := d.Values()
	shared := string(values.Get(0).Name())
	for i := range values.Len() {
		for shared != "" && (!strings.HasSuffix(shared, "_") || !strings.HasPrefix(string(values.Get(i).Name()), shared)) {
			shared = shared[:len(shared)-1]
		}
	}
	all := make(map[string][]protoreflect.EnumNumber)
	for i := range values.Len() {
		v := values.Get(i)
		name := fold(string(v.Name()))
		for _, key := range []string{name, strings.TrimPrefix(name, fold(shared)), strings.TrimPrefix(name, fold(string(d.Name())))} {
			if key != "" && !slices.Contains(all[key], v.Number()) {
				all[key] = append(all[key], v.Number())
			}
		}
	}
	return all
}

func (e *encoder) parseEnum(f *field, text string) (uint64, error) {
	values := f.Enum().Values()
	if v := values.ByName(protoreflect.Name(text)); v != nil {
		return uint64(v.Number()), nil
	}
	// A sign can be the meaning, as in "A-", so only marks between words are dropped.
	last, _ := utf8.DecodeLastRuneInString(text)
	var numbers []protoreflect.EnumNumber
	if fold(string(last)) != "" && fold(text[:1]) != "" {
		numbers = f.enum[fold(text)]
	}
	if n, err := strconv.ParseInt(text, 10, 32); err == nil && !slices.Contains(numbers, protoreflect.EnumNumber(n)) &&
		(!f.Enum().IsClosed() || values.ByNumber(protoreflect.EnumNumber(n)) != nil) {
		numbers = append(slices.Clip(numbers), protoreflect.EnumNumber(n))
	}
	isUndeclared := len(numbers) == 1 && values.ByNumber(numbers[0]) == nil
	if len(numbers) == 1 && (!isUndeclared || e.options.Exact) {
		return uint64(numbers[0]), nil
	}

	var names []string
	for i := range min(values.Len(), 20) {
		names = append(names, string(values.Get(i).Name()))
	}
	if isUndeclared {
		return 0, fmt.Errorf("%s does not declare this number: use %s, or add --exact to store it", f.Enum().Name(), strings.Join(names, ", "))
	}
	return 0, fmt.Errorf("the value does not name one value of %s: use %s", f.Enum().Name(), strings.Join(names, ", "))
}
