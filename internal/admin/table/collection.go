package table

import (
	"context"
	"crypto/cipher"
	"fmt"
	"math"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/query"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/state"
)

// This file shows a page of a collection.

// pageBytes is the size of the texts after which a page ends.
const pageBytes = 1 << 20

// Collection is a collection of one actor.
type Collection struct {
	*rowspec.Spec
	Actor state.Actor
	Types column.Types
	// Read returns the first visible rows of a query with one span.
	Read func(context.Context, state.RowQuery) (state.RowPage, error)
	// Cipher hides the keys with debug_redact in page tokens.
	Cipher func(context.Context) (cipher.AEAD, error)
}

// IsHidden reports whether a whole collection has the option debug_redact.
func IsHidden(s *rowspec.Spec) bool { return s.Field != nil && column.IsHidden(s.Field) }

// Searchable returns the fields of a key before the first hidden one. A search for that one would reveal its values.
func Searchable(s *rowspec.Spec) []protoreflect.FieldDescriptor {
	if i := slices.IndexFunc(s.Key, column.IsHidden); i >= 0 {
		return s.Key[:i]
	}
	return s.Key
}

// page is a request with the rows that it has found so far.
type page struct {
	Collection
	request *adminv1.ReadRowsRequest
	columns []field
	rows    []*adminv1.CollectionRow
	// lines has the rows for CSV.
	lines []row
}

// Page answers a request. size is the maximum number of rows.
func (c Collection) Page(ctx context.Context, request *adminv1.ReadRowsRequest, size int) (*adminv1.ReadRowsResponse, error) {
	if IsHidden(c.Spec) {
		return nil, rpc.Refuse(connect.CodeFailedPrecondition, "the collection %s has the option debug_redact, so only its actor reads it", c.Name).Err()
	}
	p := &page{Collection: c, request: request}
	reply := new(adminv1.ReadRowsResponse)
	for _, f := range slices.Concat(c.Key, column.Fields(c.Row)) {
		name := string(f.Name())
		if shown := (field{name, []protoreflect.FieldDescriptor{f}}); column.IsShown(f) && !slices.ContainsFunc(p.columns, func(f field) bool { return f.name == name }) {
			p.columns = append(p.columns, shown)
			reply.Columns = append(reply.Columns,
				&adminv1.TableColumn{Name: name, IsNumber: shown.isNumber(), IsJson: shown.isJSON(), IsKey: slices.Contains(c.Key, f)})
		}
	}
	begin, err := p.begin(ctx)
	if err != nil {
		return nil, err
	}
	end, more, err := p.read(ctx, begin, size)
	if err == nil && more {
		reply.NextPageToken, err = c.token(ctx, end)
	}
	if err == nil {
		reply.PreviousPageToken, err = p.tokenUnlessEmpty(ctx, position{begin.key, !begin.isDown})
	}
	if err != nil {
		return nil, err
	}
	if begin.isDown != request.GetDescending() {
		reply.NextPageToken, reply.PreviousPageToken = reply.PreviousPageToken, reply.NextPageToken
		slices.Reverse(p.rows)
		slices.Reverse(p.lines)
	}
	switch isExact := request.GetFormat() == adminv1.ReadRowsRequest_FORMAT_EXACT_CSV; {
	case !p.isCSV():
		reply.Rows = p.rows
	case request.GetPageToken() == "":
		reply.Csv = toCSV(p.columns, p.lines, isExact)
	default:
		reply.Csv = csvLines(p.columns, p.lines, isExact)
	}
	return reply, nil
}

func (p *page) isCSV() bool {
	format := p.request.GetFormat()
	return format == adminv1.ReadRowsRequest_FORMAT_CSV || format == adminv1.ReadRowsRequest_FORMAT_EXACT_CSV
}

// begin returns the position at which the page begins.
func (p *page) begin(ctx context.Context) (position, error) {
	if token := p.request.GetPageToken(); token != "" {
		return p.parseToken(ctx, token)
	}
	prefix, err := p.parseKey(p.request.GetFrom())
	if err != nil {
		return position{}, rpc.Refuse(connect.CodeInvalidArgument, "%v", err).Err()
	}
	if p.request.GetDescending() {
		return position{state.PrefixSpan(prefix).To, true}, nil
	}
	return position{key: prefix}, nil
}

// parseKey encodes the first fields of a key.
func (c Collection) parseKey(texts []string) (key string, err error) {
	switch fields := Searchable(c.Spec); {
	case len(texts) > len(c.Key):
		return "", fmt.Errorf("there are %d values, but the key of %s has only %d", len(texts), c.Name, len(c.Key))
	case len(texts) > len(fields):
		return "", fmt.Errorf("the field %s of the key has the option debug_redact, so nobody can search for it", c.Key[len(fields)].Name())
	}
	for i, text := range texts {
		value, err := column.Parse(c.Key[i], text)
		if err != nil {
			return "", err
		}
		if kind := c.Key[i].Kind(); kind == protoreflect.Uint32Kind || kind == protoreflect.Fixed32Kind {
			value = int64(min(value.(uint64), math.MaxInt64))
		}
		key += rowspec.Encode(value)
	}
	if len(key) > state.MaxRowKeyBytes {
		return "", fmt.Errorf("a key has at most %d bytes", state.MaxRowKeyBytes)
	}
	return key, nil
}

// read adds the rows behind a position. It returns the position behind them, and whether more rows follow.
func (p *page) read(ctx context.Context, at position, size int) (end position, more bool, err error) {
	for bytes := 0; ; {
		found, err := p.rowsAt(ctx, at, state.RowQuery{Limit: size - len(p.rows) + 1})
		if err != nil {
			return at, false, err
		}
		for _, stored := range found.Rows {
			if len(p.rows) == size || bytes >= pageBytes {
				return at, true, nil
			}
			if err := p.add(stored); err != nil {
				return at, false, err
			}
			bytes, at = bytes+proto.Size(p.rows[len(p.rows)-1]), at.behind(stored.Name)
		}
		if !found.More {
			return at, false, nil
		}
	}
}

// rowsAt returns the first rows behind a position.
func (c Collection) rowsAt(ctx context.Context, at position, q state.RowQuery) (state.RowPage, error) {
	q.Actor, q.Spans, q.Descending = c.Actor, []state.Span{at.span()}, at.isDown
	found, err := c.Read(ctx, q)
	if err != nil {
		return found, rpc.Unavailable("the rows cannot be read from the state store now: %v", err).WithCause(err).Err()
	}
	return found, nil
}

// tokenUnlessEmpty returns the token of a position, or "" if no row is behind it.
func (c Collection) tokenUnlessEmpty(ctx context.Context, at position) (string, error) {
	found, err := c.rowsAt(ctx, at, state.RowQuery{Limit: 1, KeysOnly: true})
	if err != nil || len(found.Rows) == 0 {
		return "", err
	}
	return c.token(ctx, at)
}

func (p *page) add(stored state.Row) error {
	m := dynamicpb.NewMessage(p.Row)
	out := new(adminv1.CollectionRow)
	p.rows = append(p.rows, out)
	err := proto.UnmarshalOptions{AllowPartial: true, Resolver: p.Types}.Unmarshal(stored.Value, m)
	switch {
	case err != nil, stateschema.CheckValues(stored.Value, p.Row) != nil:
		out.Cells, out.Error = p.keyCells(stored.Name), fmt.Sprintf("the stored row is no %s", p.Row.FullName())
		if p.isCSV() {
			return rpc.Refuse(connect.CodeDataLoss, "%s[%s] cannot be read: %s", p.Name, strings.Join(out.Cells, ", "), out.Error).Err()
		}
	case p.request.GetFormat() == adminv1.ReadRowsRequest_FORMAT_JSON:
		column.Hide(m, p.Types)
		text, err := protojson.MarshalOptions{AllowPartial: true, Resolver: p.Types}.Marshal(m)
		out.Json = string(text)
		if err != nil {
			out.Cells = p.keyCells(stored.Name)
			out.Error = "the row has a value that JSON cannot show"
		}
	default:
		line := row{TableRow: new(adminv1.TableRow)}
		for _, f := range p.columns {
			cell, isNull := f.cell(query.Stored{State: m}, p.Types)
			line.Cells, line.isNull = append(line.Cells, cell), append(line.isNull, isNull)
		}
		out.Cells, p.lines = line.Cells, append(p.lines, line)
	}
	return nil
}

// keyCells returns the cells of an encoded key, without its hidden fields.
func (c Collection) keyCells(key string) (cells []string) {
	values, _ := c.Decode(key)
	for i, value := range values {
		if !column.IsHidden(c.Key[i]) {
			cells = append(cells, strings.ToValidUTF8(column.Format(c.Key[i], value), "\uFFFD"))
		}
	}
	return cells
}
