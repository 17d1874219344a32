package history

import (
	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/commit/difference"
)

// A Hider takes the values out of stored entries whose fields have got debug_redact since then.
type Hider = difference.Hider

// NewHider is difference.NewHider.
func NewHider(state protoreflect.MessageDescriptor, specs []*rowspec.Spec, ofState, ofRows []*statev1.StateSchema) *Hider {
	return difference.NewHider(state, specs, ofState, ofRows)
}
