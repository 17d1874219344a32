package rpc

import (
	"strings"
	"testing"

	"connectrpc.com/connect/v2"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
)

func TestEarlierAttemptIsNamedOnlyToPrograms(t *testing.T) {
	const earlier = "the store db7 does not answer"
	for name, c := range map[string]struct {
		latest  *Failure
		isNamed bool
	}{
		"timeout":     {Refuse(connect.CodeDeadlineExceeded, "too late"), true},
		"other fault": {Refuse(connect.CodeInternal, "broken"), true},
		"answer":      {Refuse(connect.CodeInternal, "broken").WithOutcome(guarantee.Answered), false},
		"public text": {Refuse(connect.CodePermissionDenied, "not for you"), false},
		"fixed text":  {Because(StreamsFull, "node a is full"), true},
		"no preview":  {Because(NoPreview, "the call has no preview"), false},
		"limit":       {Refuse(connect.CodeResourceExhausted, "node a is full").Exceeds(cajunv1.Limit_LIMIT_MEMORY), false},
	} {
		c.latest.AddEarlier(earlier)
		if strings.Contains(c.latest.Message, earlier) != c.isNamed {
			t.Errorf("%s: the text is %q", name, c.latest.Message)
		}
	}
}
