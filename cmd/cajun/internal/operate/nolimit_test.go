//go:build slow

package operate

import (
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/nanos"
)

func TestWaitWithoutLimit(t *testing.T) {
	if got := new(clock).stepStatus(nil, &adminv1.ProcessStep{Due: timestamppb.New(time.Unix(0, nanos.Never))}); got != "waits without a limit" {
		t.Errorf("got %q", got)
	}
}
