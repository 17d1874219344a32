package declared

import (
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/store/stateschema"
)

// WithForgotten returns the schemas of State or Rows, after those that resets have taken from that part.
func (h Lineage) WithForgotten(p Part) []*statev1.StateSchema {
	_, forgotten := Split(stateschema.ForgottenOf(p.Name("")))
	return slices.Concat(h[forgotten], h[p])
}
