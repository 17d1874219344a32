package stepresult

import (
	"reflect"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// isOther reports whether New would read a message in Old as another one.
func isOther[Old, New any]() bool {
	was, _ := MessagesIn(reflect.TypeFor[New]()).FindOther(MessagesIn(reflect.TypeFor[Old]()).Stored())
	return was != ""
}

func TestOtherMessages(t *testing.T) {
	type (
		span = *durationpb.Duration
		date = *timestamppb.Timestamp
	)
	type tree[T any] struct {
		Left, Right *tree[T]
		leaf        T
	}
	_ = tree[span]{}.leaf // only the type of this unexported field matters
	type tagged struct {
		When date `json:"at"`
	}
	type dropped struct {
		At date `json:"-"`
	}
	for name, isRight := range map[string]bool{
		"result":        isOther[span, date](),
		"list":          isOther[[]span, [2]date](),
		"map":           isOther[map[string][]span, map[string][]date](),
		"field":         isOther[struct{ At span }, *tagged](),
		"recursive":     isOther[tree[span], tree[date]](),
		"swapped":       isOther[struct{ A, B span }, struct{ A, B date }](),
		"same":          !isOther[tree[span], *tree[span]](),
		"added field":   !isOther[struct{ A span }, struct{ A, B span }](),
		"dropped field": !isOther[struct{ At span }, dropped](),
		"v0.5.0":        !isOther[int, date](),
	} {
		if !isRight {
			t.Errorf("%s: wrong answer", name)
		}
	}
}

// TestRenamedMessages reads stored names with the fields "int64 seconds = 1" and "int32 nanos = 2" as a Duration. Never change the hashes.
func TestRenamedMessages(t *testing.T) {
	const seconds, both = 0x26b0c570, 0x6e21fe3b
	now := MessagesIn(reflect.TypeFor[*durationpb.Duration]())
	if want := (&statev1.ResultMessage{Name: "google.protobuf.Duration", LastField: 2, Fields: both}); !proto.Equal(now.Stored()[0], want) {
		t.Errorf("%v is stored", now.Stored())
	}
	for stored, isRead := range map[*statev1.ResultMessage]bool{
		{Name: "google.protobuf.Duration", LastField: 9, Fields: 1}:     true,
		{Name: "shop.v1.Duration", LastField: 2, Fields: both}:          true,
		{Name: "shop.v1.Span", LastField: 2, Fields: both}:              true,
		{Name: "shop.v1.Span", LastField: 1, Fields: seconds}:           true,
		{Name: "shop.v1.Duration", LastField: 2, Fields: 1}:             false,
		{Name: "shop.v1.Span", LastField: 2, Fields: 1}:                 false,
		{Name: "google.protobuf.Timestamp", LastField: 2, Fields: both}: false,
	} {
		if was, _ := now.FindOther([]*statev1.ResultMessage{stored}); (was == "") != isRead {
			t.Errorf("wrong answer for %v", stored)
		}
	}
}
