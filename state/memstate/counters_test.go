package memstate

import (
	"testing"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

func TestCounters(t *testing.T) {
	open := func(testing.TB) state.Store { return New() }
	statetest.RunCounters(t, open, func(_ testing.TB, s state.Store, version uint64) state.Store {
		for _, a := range s.(*Store).actors {
			a.version = version
		}
		return s
	})
}
