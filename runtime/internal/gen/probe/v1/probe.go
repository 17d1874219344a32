// Package probev1 has the messages that the test in runtime/internal/released needs, under the import path of v0.2.0.
package probev1

import probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"

type (
	AuctionState = probev1.AuctionState
	Color        = probev1.Color
	Item         = probev1.Item
	Phase        = probev1.Phase
	PutRequest   = probev1.PutRequest
	PutResponse  = probev1.PutResponse
)

const (
	Color_COLOR_RED  = probev1.Color_COLOR_RED
	Phase_PHASE_OPEN = probev1.Phase_PHASE_OPEN
)

var File_probe_v1_auction_proto = probev1.File_probe_v1_auction_proto
