package rpc

import (
	"slices"
	"testing"

	"connectrpc.com/connect/v2"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/link"
)

func TestLimitFitsAmongManyDetails(t *testing.T) {
	f := &Failure{Code: connect.CodeResourceExhausted, Details: slices.Repeat([]*connect.ErrorDetail{{Type: "shop.v1.Reason"}}, link.MaxDetails)}
	f.Exceeds(cajunv1.Limit_LIMIT_MEMORY)
	if len(f.Details) > link.MaxDetails || !f.IsMemoryFull() {
		t.Errorf("the failure has %d details, and IsMemoryFull is %v", len(f.Details), f.IsMemoryFull())
	}
}
