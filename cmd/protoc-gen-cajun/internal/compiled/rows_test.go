package compiled_test

import (
	"context"
	"errors"
	"math"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	selfv1 "github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/plugin/testdata/gen/rows/self/v1"
	rowsv1 "github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/plugin/testdata/gen/rows/v1"
	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/plugin/testdata/gen/rows/v1/rowsv1cajun"
)

// runner is an actor whose only handler is a function.
type runner func(context.Context) error

func (r runner) Run(ctx context.Context, req *emptypb.Empty) (*emptypb.Empty, error) {
	return req, r(ctx)
}

// checkOrder stores rows with ascending keys, the last one first. It then finds each of them by its key, and all in their order.
func checkOrder[K any](ctx context.Context, t *testing.T, rows cajun.Rows[K, *rowsv1.Document], set func(*rowsv1.Document, K), keys ...K) {
	t.Helper()
	want := make([]*rowsv1.Document, len(keys))
	for i, k := range slices.Backward(keys) {
		want[i] = new(rowsv1.Document)
		set(want[i], k)
		if err := rows.Put(ctx, want[i]); err != nil {
			t.Error(err)
		}
	}
	equal := func(a, b *rowsv1.Document) bool { return proto.Equal(a, b) }
	for i, k := range keys {
		if got, err := rows.Get(ctx, k); err != nil || !equal(got, want[i]) {
			t.Errorf("the row with the key %v is %v, %v", k, got, err)
		}
		if got, err := rows.From(k).Collect(ctx); err != nil || !slices.EqualFunc(got, want[i:], equal) {
			t.Errorf("the rows from the key %v are %v, %v", k, got, err)
		}
	}
}

// TestTypesOfKeys uses each type of key through generated code for the opaque API.
func TestTypesOfKeys(t *testing.T) {
	type document = rowsv1.Document
	c := cajuntest.Start(t, 1, rowsv1cajun.HostArchive(func(self *cajun.Self, _ *emptypb.Empty) (runner, error) {
		rows := rowsv1cajun.NewArchiveCollections(self)
		return func(ctx context.Context) error {
			checkOrder(ctx, t, rows.Log.Rows, (*document).SetInt64, math.MinInt64, -1, 0, 256, math.MaxInt64)
			checkOrder(ctx, t, rows.ByInt32, (*document).SetInt32, math.MinInt32, -1, 0, math.MaxInt32)
			checkOrder(ctx, t, rows.ByUint32, (*document).SetUint32, 0, 1, math.MaxUint32)
			checkOrder(ctx, t, rows.ByUint64, (*document).SetUint64, 0, math.MaxInt64, math.MaxUint64)
			checkOrder(ctx, t, rows.ByBool, (*document).SetBool, false, true)
			checkOrder(ctx, t, rows.ByString, (*document).SetString, "", "\x00", "a", "a\x00", "a\x01", "ab", "ä")
			checkOrder(ctx, t, rows.ByBytes, (*document).SetBytes, nil, []byte{0}, []byte{1}, []byte{255}, []byte{255, 255})
			checkOrder(ctx, t, rows.ByColour, (*document).SetColour, selfv1.Colour_COLOUR_BLACK, selfv1.Colour_COLOUR_RED, selfv1.Colour_COLOUR_BLUE)
			checkOrder(ctx, t, rows.ByTime, func(d *document, at time.Time) { d.SetAt(timestamppb.New(at)) },
				time.Time{}, time.Unix(-1, 5), time.Unix(0, 0), time.Unix(0, 1), time.Date(9999, 1, 1, 0, 0, 0, 0, time.FixedZone("", 3600)))
			want := rowsv1.Document_builder{Sint32: new(int32(-1)), Sint64: new(int64(-2)), Fixed32: new(uint32(3)),
				Fixed64: new(uint64(math.MaxUint64)), Sfixed32: new(int32(-5)), Sfixed64: new(int64(-6))}.Build()
			stored := rows.ByOthers.Put(ctx, want)
			got, err := rows.ByOthers.Of(-1).Of(-2).Of(3).Of(math.MaxUint64).Of(-5).Get(ctx, -6)
			if !proto.Equal(got, want) {
				t.Errorf("the row with six fields in its key is %v", got)
			}
			return errors.Join(stored, err)
		}, nil
	}))
	if _, err := rowsv1cajun.NewArchivePid(c.Node(0), "a").Run(t.Context(), new(emptypb.Empty)); err != nil {
		t.Fatal(err)
	}
}

// TestCollectionsOfAnotherPackage also checks that an unset field of a key counts with its default value.
func TestCollectionsOfAnotherPackage(t *testing.T) {
	c := cajuntest.Start(t, 1, rowsv1cajun.HostGuest(func(self *cajun.Self, _ *emptypb.Empty) (runner, error) {
		rows := rowsv1cajun.NewGuestCollections(self)
		return func(ctx context.Context) error {
			visit := new(selfv1.Visit)
			stored := errors.Join(rows.Visits.Append(ctx, visit), rows.ByPlace.Put(ctx, visit))
			got, err := rows.ByPlace.Of("home").Get(ctx, selfv1.Colour_COLOUR_RED)
			if got.GetNumber() != 1 {
				t.Errorf("the row with the default values as its key is %v", got)
			}
			return errors.Join(stored, err)
		}, nil
	}))
	if _, err := rowsv1cajun.NewGuestPid(c.Node(0), "a").Run(t.Context(), new(emptypb.Empty)); err != nil {
		t.Fatal(err)
	}
}
