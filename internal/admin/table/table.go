// Package table shows the stored states of a kind to operators as rows, which it filters and sorts. It works with every
// state store. It also shows the collections of an actor, page by page.
package table

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/reflect/protoreflect"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/query"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

const (
	// defaultRows is the number of rows without a limit. maxRows bounds a request's offset and limit together.
	defaultRows, maxRows = 100, 100_000
	// maxBytes bounds the rows that a request keeps in memory.
	maxBytes = 32 << 20
	// maxColumns bounds the columns that a request names.
	maxColumns = 1000
)

// Source is the kind whose actors a table shows.
type Source struct {
	// Actors selects all its actors by their keys.
	Actors query.Query
	// Indexes has the declared indexes whose fields readers may see. They only make a table faster.
	Indexes []rpc.Index
	State   protoreflect.MessageType
	Types   column.Types
}

// reading is a request with the rows that it has found so far.
type reading struct {
	Source
	request *adminv1.ReadTableRequest
	columns []field
	order   field
	where   condition
	// rows has the first rows in the order, at least wanted of them if there are so many. bytes is their size.
	rows          []row
	wanted, bytes int
	// last is the last of the wanted rows so far, or nil. Rows behind it are not kept.
	last *row
}

type row struct {
	*adminv1.TableRow
	isNull []bool
	order  any
	bytes  int
}

// Read answers a request.
func Read(ctx context.Context, s Source, request *adminv1.ReadTableRequest) (*adminv1.ReadTableResponse, error) {
	r := &reading{Source: s, request: request}
	if err := r.parse(); err != nil {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "%v", err).Err()
	}
	total, err := r.read(ctx)
	if err != nil {
		return nil, err
	}
	reply := &adminv1.ReadTableResponse{Total: uint64(total)}
	for _, f := range r.columns {
		reply.Columns = append(reply.Columns, &adminv1.TableColumn{Name: f.name, IsNumber: f.isNumber(), IsJson: f.isJSON(), IsKey: f.isKey()})
	}
	rows := r.rows[min(int(request.GetOffset()), len(r.rows)):]
	if request.GetCsv() {
		reply.Csv, reply.IsExact = toCSV(r.columns, rows, request.GetExact()), request.GetExact()
		return reply, nil
	}
	for _, row := range rows {
		reply.Rows = append(reply.Rows, row.TableRow)
	}
	return reply, nil
}

func (r *reading) parse() (err error) {
	state := r.State.Descriptor()
	names := r.request.GetColumns()
	r.wanted = int(min(r.request.GetOffset(), maxRows) + min(cmp.Or(r.request.GetLimit(), defaultRows), maxRows+1))
	if r.wanted > maxRows {
		return fmt.Errorf("a table ends after %d rows: add a condition, or use SQL", maxRows)
	}
	if len(names) > maxColumns {
		return fmt.Errorf("a table has at most %d columns", maxColumns)
	}
	if len(names) == 0 {
		names = columnNames(state)
	}
	r.columns = make([]field, len(names))
	for i, name := range names {
		r.columns[i], err = findField(state, strings.TrimSpace(name))
		if err != nil {
			return err
		}
	}
	r.order, err = findField(state, cmp.Or(r.request.GetOrderBy(), column.Key(state)))
	if err != nil {
		return err
	}
	if r.order.isJSON() {
		return fmt.Errorf("%s has several values, and so no order: sort by a field in it", r.order.name)
	}
	r.where, err = parseWhere(state, r.request.GetWhere())
	return err
}

// read finds the rows, and returns the number of all actors that fit. It leaves out the indexes that do not contain all actors.
func (r *reading) read(ctx context.Context) (total int, err error) {
	spans := r.spans()
	for {
		total, err = r.readBest(ctx, spans)
		building, isBuilding := errors.AsType[*query.IndexBuildingError](err)
		if !isBuilding || building.Index == "" {
			return total, err
		}
		spans = slices.DeleteFunc(spans, func(s span) bool { return s.fields == building.Index })
	}
}

// readBest is read with the spans that need the fewest states. The first one is that of the keys.
func (r *reading) readBest(ctx context.Context, spans []span) (total int, err error) {
	exact := slices.IndexFunc(spans, func(s span) bool { return s.isExact })
	if exact < 0 { // only the states tell the total
		smallest, err := smallestOf(ctx, spans)
		if err != nil {
			return 0, err
		}
		return r.readAll(ctx, smallest)
	}

	ordered, hasOrder := bestOrdered(spans)
	if !hasOrder {
		return r.readAll(ctx, spans[exact])
	}
	total, err = spans[exact].actors.Count(ctx)
	if err != nil {
		return 0, err
	}
	// Each try reads from the beginning, so that all rows are as of one moment.
	for most := r.wanted; most < total; most *= 4 {
		if isDone, err := r.readFirst(ctx, ordered, most); isDone || err != nil {
			return total, err
		}
	}
	return r.readAll(ctx, spans[exact])
}

// readAll finds the rows among all actors of a span, and returns the number of those that fit.
func (r *reading) readAll(ctx context.Context, s span) (total int, err error) {
	total, _, err = r.collect(ctx, s.actors)
	return total, err
}

// readFirst finds the rows among the first actors of an ordered span. isDone is false if a later actor may belong to them.
func (r *reading) readFirst(ctx context.Context, s span, most int) (isDone bool, err error) {
	actors := s.actors.Limit(most)
	if r.request.GetDescending() {
		actors = actors.Descending()
	}
	fitting, last, err := r.collect(ctx, actors)
	if err != nil || fitting < r.wanted {
		return false, err
	}
	return s.isSettled(r.rows[r.wanted-1].order, r.order.value(last)), nil
}

// collect replaces the rows by the first ones of a query. It returns the number of the actors that fit, and the last one that it has read.
func (r *reading) collect(ctx context.Context, actors query.Query) (fitting int, last query.Stored, _ error) {
	r.rows = nil
	r.bytes = 0
	r.last = nil
	for a, err := range actors.States(ctx, r.State) {
		if err == nil && strings.HasPrefix(a.Key, r.request.GetKeyPrefix()) && r.where.test(a) == yes {
			fitting++
			err = r.add(a)
		}
		if err != nil {
			return 0, last, err
		}
		last = a
	}
	return fitting, last, r.trim()
}

func (r *reading) add(a query.Stored) error {
	added := row{TableRow: &adminv1.TableRow{Key: a.Key}, order: r.order.value(a), bytes: len(a.Key)}
	if r.last != nil && r.compare(added, *r.last) > 0 {
		return nil
	}
	if !slices.ContainsFunc(r.columns, func(f field) bool { return f.name == r.order.name }) {
		added.bytes += len(r.order.format(added.order))
	}
	for _, f := range r.columns {
		cell, isNull := f.cell(a, r.Types)
		added.Cells, added.isNull, added.bytes = append(added.Cells, cell), append(added.isNull, isNull), added.bytes+len(cell)+16
	}
	r.rows = append(r.rows, added)
	r.bytes += added.bytes
	if len(r.rows) > 2*r.wanted || r.bytes > 2*maxBytes {
		return r.trim()
	}
	return nil
}

// trim sorts the rows, and keeps the wanted ones.
func (r *reading) trim() error {
	slices.SortFunc(r.rows, r.compare)
	if len(r.rows) > r.wanted {
		for _, dropped := range r.rows[r.wanted:] {
			r.bytes -= dropped.bytes
		}
		r.rows, r.last = slices.Delete(r.rows, r.wanted, len(r.rows)), new(r.rows[r.wanted-1])
	}
	if r.bytes > maxBytes {
		return rpc.Refuse(connect.CodeResourceExhausted, "the rows have more than %d MiB: ask for fewer rows or columns, or use SQL", maxBytes>>20).Err()
	}
	return nil
}

func (r *reading) compare(x, y row) int {
	order := cmp.Or(column.Compare(x.order, y.order), cmp.Compare(x.Key, y.Key))
	if r.request.GetDescending() {
		return -order
	}
	return order
}
