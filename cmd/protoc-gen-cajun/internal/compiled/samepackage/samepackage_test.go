// Package samepackage_test compiles and loads actors in the package of their messages. In such a
// package, Go initializes the descriptors of methods before the init functions of protoc-gen-go's
// code run. The package does not load if the descriptor of a method uses message types during its
// initialization.
package samepackage_test

import (
	"testing"

	"github.com/cajun-go/cajun"
	samev1 "github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/plugin/testdata/gen/samepackage/v1"
)

type room struct{ samev1.UnimplementedRoom }

var (
	_ samev1.Room                                                   = samev1.RoomPid{}
	_ func(func(*cajun.Self, *samev1.A) (room, error)) cajun.Option = samev1.HostRoom[room]
)

func TestLoads(t *testing.T) {
	if got, want := samev1.NewRoomPid(nil, "key"), samev1.NewRoomPid(nil, "key"); got.String() != want.String() {
		t.Errorf("two Pids of one actor differ: %v, %v", got, want)
	}
}
